# frozen_string_literal: true

# A generated role, and the commits that change it.
class Role
  PORTS = { 'web' => 80, 'db' => 5432, 'mail' => 25 }.freeze

  # A check passes once Puppet has installed its plugin, unless it is dead. An inner one is a parameter of its service.
  Check = Struct.new(:id, :plugin, :dead, :inner, :secret)
  Service = Struct.new(:name, :id, :tag, :checks)

  attr_reader :services

  def initialize(random, home)
    @random = random
    @home = home
    @services = []
    @count = 0
    4.times { change }
  end

  def commit
    @services = Marshal.load(Marshal.dump(@services))
    @random.rand(1..3).times { change }
  end

  def command(check)
    ['/bin/sh', '-c', "test -e #{@home}/etc/#{check.plugin} && exit #{check.dead ? 2 : 0}; exit 2"]
  end

  # The resources have a random order in the text, and random relationships without a cycle.
  #
  # @param faults how many resources fail or are left out
  def manifest(faults)
    units = resources.shuffle(random: @random).sort_by.with_index { |(ref, _), index| [ref.start_with?('File') ? 0 : 1, index] }
    edges = Array.new(@random.rand(6)) { units.sample(2, random: @random).sort_by { |unit| units.index(unit) }.map(&:first).join(' -> ') }
    faulty = units.sample(faults, random: @random)
    lines = units.shuffle(random: @random).map { |unit| declare(*unit, faulty.include?(unit)) }
    <<~PP
      class { 'discovery': install_method => 'none', config_dir => '#{@home}', validate => false }
      schedule { 'never': period => never }
      #{(lines + edges + subscribers).join("\n")}
    PP
  end

  private

  def change
    name = PORTS.keys.sample(random: @random)
    service = @services.find { |one| one.name == name }
    return @services << Service.new(name, name, fresh('v'), Array.new(@random.rand(3)) { new_check }) unless service

    check = service.checks.sample(random: @random)
    case @random.rand(10)
    when 0 then @services.delete(service)
    when 1, 2 then service.id = fresh("#{name}-")
    when 3 then service.tag = fresh('v')
    when 4 then service.checks.delete(check)
    when 5 then check&.id = fresh('check')
    when 6, 7 then @services.sample(random: @random).checks.push(*[service.checks.delete(check)].compact)
    else service.checks = service.checks - [check].sample(@random.rand(2), random: @random) + [new_check]
    end
  end

  def new_check
    Check.new(fresh('check'), fresh('plugin'), @random.rand(6).zero?, @random.rand(4).zero?, @random.rand(5).zero?)
  end

  def fresh(prefix)
    "#{prefix}#{@count += 1}"
  end

  # Each with its reference and its attributes.
  def resources
    steps = Array.new(3) { |number| ["Notify['step#{number}']", ''] }
    steps + @services.flat_map do |service|
      plugins = service.checks.map { |check| [plugin(check), "ensure => file, content => ''"] }
      [*plugins, *service.checks.reject(&:inner).map { |check| check_resource(check, service) }, service_resource(service)]
    end
  end

  def check_resource(check, service)
    ["Discovery::Check['#{check.id}']", "#{keys(check)}, service_id => '#{service.id}', require => #{plugin(check)}"]
  end

  def service_resource(service)
    inner = service.checks.select(&:inner)
    ["Discovery::Service['#{service.id}']",
     "service_name => '#{service.name}', port => #{PORTS[service.name]}, tags => ['#{service.tag}'], announce => at_once, " \
     "checks => [#{inner.map { |check| "{ #{keys(check)} }" }.join(', ')}], require => [#{inner.map { |one| plugin(one) }.join(', ')}]"]
  end

  def plugin(check)
    "File['#{@home}/etc/#{check.plugin}']"
  end

  def keys(check)
    args = "['#{command(check).join("', '")}']"
    "id => '#{check.id}', interval => '1s', args => #{check.secret ? "Sensitive(#{args})" : args}"
  end

  def declare(ref, attributes, faulty)
    type, title = ref.match(/\A(.+?)\[(.+)\]\z/).captures
    fault = faulty ? %i[fails fails noop schedule].sample(random: @random) : nil
    # Puppet applies what requires a resource that is merely left out, so that would be the manifest's fault.
    fault = :fails if fault && type == 'File'
    more = { noop: 'noop => true', schedule: 'schedule => never' }[fault]
    failure = "file { '#{@home}/missing/#{fresh('fault')}': ensure => file } -> " if fault == :fails
    "#{failure}#{type.downcase} { #{title}: #{[attributes, more].compact.reject(&:empty?).join(', ')} }"
  end

  # One for each service, and one for its checks.
  def subscribers
    @services.flat_map do |service|
      checks = service.checks.reject(&:inner).map { |check| "Discovery::Check['#{check.id}']" }
      { 'service' => ["Discovery::Service['#{service.id}']"], 'checks' => checks }.map do |kind, sources|
        "service { '#{kind} of #{service.name}': provider => recorded, ensure => running, subscribe => [#{sources.join(', ')}] }"
      end
    end
  end
end
