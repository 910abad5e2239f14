# frozen_string_literal: true

require 'json'

# A random catalog around one guarded service, and a commit to it. Each resource knows whether the documentation calls
# it guarded, so that the check needs nothing of the guard's own code.
class Site
  KINDS = %i[config source directory certificate page exec conditional package setting].freeze

  # Where a resource is declared, and whether that makes it guarded.
  PLACES = { module: true, define: true, declaring: true, notifier: true, notifying_class: true, chain: true, managed: true,
             elsewhere: false, exempt: false }.freeze

  DIRECTORIES = { config: 'etc', source: 'etc', directory: 'etc', page: 'www', certificate: 'ssl', package: 'packages',
                  setting: 'settings' }.freeze

  NOTIFIES = %i[notifier notifying_class chain].freeze

  Item = Struct.new(:name, :kind, :place, :changes, :needs, :ref, :paths) do
    def guarded?
      PLACES[place]
    end

    # Only a file that the program does not read at its start needs no drain.
    def interrupts?
      guarded? && (!%i[page certificate].include?(kind) || NOTIFIES.include?(place))
    end
  end

  attr_reader :items, :commit

  def initialize(random, machine)
    @random = random
    @machine = machine
    @items = Array.new(random.rand(2..6)) { |i| item("r#{i}") }
    @items.each_with_index { |each, i| each.needs = @items.first(i).select { random.rand(4).zero? } }
    @commit = pick(%i[none none none none port rename check stop])
    @items.first.changes = true if @commit == :none
    @order = random.rand(1 << 30)
  end

  # The manifest before (1) or after (2) the commit.
  def code(version)
    classes = Hash.new { |all, name| all[name] = [] }
    shuffle = Random.new(@order)
    items.each { |each| declare(each, each.changes ? version : 1, classes) }
    state = version == 2 && commit == :stop ? 'stopped' : 'running'
    classes['app::service'] << "service { 'app': ensure => #{state}, provider => recorded }"
    classes['profile::web'] << definitions(version)
    classes['base'] << "file { '#{@machine.path('ssl')}': ensure => directory, recurse => true, purge => true }"
    classes['bystander'] << "file { '#{@machine.path('puppet.d/service_other.json')}': content => '#{version}' }"
    classes['discovery::config'] << "file { '#{@machine.path('puppet.d')}': ensure => directory, recurse => true, purge => true }"
    classes.to_a.shuffle(random: shuffle).map do |name, parts|
      "class #{name} {\n#{parts.shuffle(random: shuffle).join("\n")}\n}\ninclude #{name}\n"
    end.join + @top.to_a.join("\n").tap { @top = nil }
  end

  # Whether the resource, or one that it needs, is guarded and changes.
  def held?(item)
    (item.guarded? && item.changes) || item.needs.any? { |other| held?(other) }
  end

  def guarded_change?
    commit != :none || items.any? { |each| each.guarded? && each.changes }
  end

  private

  def pick(choices)
    choices.sample(random: @random)
  end

  def item(name)
    kind = pick(KINDS)
    # The program reads all of etc, so these files must notify it.
    place = pick(PLACES.keys - (%i[config source directory].include?(kind) ? %i[elsewhere exempt] : []))
    path = DIRECTORIES.fetch(kind, 'done')
    type = { exec: 'Exec', conditional: 'Exec', package: 'Package', setting: 'Setting', certificate: 'File' }[kind]
    Item.new(name, kind, place, @random.rand(3).positive?, [], type ? "#{type}[#{name}]" : "File[#{@machine.path("#{path}/#{name}")}]",
             "#{path}/#{name}")
  end

  def reference(item)
    item.ref.sub('[', "['").sub(/\]\z/, "']")
  end

  def declare(item, version, classes)
    text = "#{resource(item, version)}, require => [#{item.needs.map { |other| reference(other) }.join(', ')}], " \
           "tag => ['#{item.name}'#{", 'discovery_unguarded'" if item.place == :exempt}]#{notification(item)} }"
    case item.place
    when :module, :exempt then classes['app::config'] << text
    when :declaring then classes['profile::web'] << text
    when :define then declare_in_define(item, text, classes)
    when :notifying_class then classes["other::#{item.name}"] << text && top("Class['other::#{item.name}'] ~> Class['app::service']")
    when :chain
      classes['other'] << text << "exec { 'relay #{item.name}': command => '/bin/true', refreshonly => true } ~> Service['app']"
    else classes['other'] << text
    end
  end

  def declare_in_define(item, text, classes)
    top("define app::#{item.name} { #{text} }")
    classes['other'] << "app::#{item.name} { 'one': }"
  end

  def top(line)
    (@top ||= []) << line
  end

  def notification(item)
    return ", notify => Exec['relay #{item.name}']" if item.place == :chain
    return '' if item.place == :notifying_class

    item.place == :notifier || item.paths.start_with?('etc') ? ", notify => Service['app']" : ''
  end

  def resource(item, version)
    path = @machine.path(item.paths)
    case item.kind
    when :config then "file { '#{path}': content => 'version #{version}'"
    when :certificate then "file { '#{item.name}': path => '#{path}.#{version}', content => 'key'"
    when :page then "file { '#{path}': content => 'page', mode => '#{version == 1 ? '0644' : '0600'}'"
    when :source then "file { '#{path}': source => '#{source(version)}/one'"
    when :directory then "file { '#{path}': source => '#{source(version)}', recurse => true, purge => true"
    when :exec then "exec { '#{item.name}': command => '/bin/touch #{path}.#{version}', creates => '#{path}.#{version}'"
    when :conditional then "exec { '#{item.name}': command => '/bin/touch #{path}.#{version}', unless => '/bin/ls #{path}.#{version}'"
    when :package then "package { '#{item.name}': ensure => '#{item.name[1..]}.#{version}', provider => recorded"
    when :setting then "setting { '#{item.name}': value => '#{version}'"
    end
  end

  def source(version)
    FileUtils.mkdir_p(@machine.path("source#{version}"))
    @machine.write("source#{version}/one", version)
    @machine.write("source#{version}/only#{version}", '')
    @machine.path("source#{version}")
  end

  # What discovery::service and discovery::check declare. The check belongs to no guarded class.
  def definitions(version)
    change = version == 2 ? commit : :none
    id = change == :rename ? 'www' : 'web'
    file = @machine.path("puppet.d/service_#{id}.json")
    check = JSON.generate('check' => { 'service_id' => id, 'http' => change == :check ? '/new' : '/' })
    top("class other::check { file { '#{@machine.path('puppet.d/check_page.json')}': content => '#{check}' } } include other::check")
    managed = items.select { |each| each.place == :managed }.map { |each| reference(each) }
    <<~PUPPET
      file { '#{file}': content => 'port #{change == :port ? 8081 : 8080}' }
      discovery_rolling_restart { '#{id}':
        service_id => '#{id}', definition => '#{file}', command => '#{@machine.path('discovery')}', options => [],
      }
      discovery_rolling_scope { '#{id}': manages => [Service['app'], #{managed.join(', ')}] }
    PUPPET
  end
end
