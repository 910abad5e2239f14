# frozen_string_literal: true

require 'forwardable'
require_relative 'shapes'

# The Puppet code of a Plan at one commit.
class Manifest
  extend Forwardable
  include Shapes

  # Who declares a program's service.
  LAYOUTS = %i[classes unit_file container profile].freeze

  # Who declares a part.
  PLACES = ['%s::extra', 'profile::%s', 'profile::%s::extra', 'shop_%s'].freeze

  # The class in the last stage.
  LATE = 'staff'

  # The files that are not Puppet's, such as the newest certificate of an authority.
  attr_reader :outside

  # The files whose content the code has.
  attr_reader :files

  def initialize(plan, versions, host)
    @plan = plan
    @versions = versions
    @host = host
    @outside = {}
    @files = []
    @classes = Hash.new { |all, name| all[name] = [] }
    @defines = {}
    @settings = plan.names.to_h { |name| [name, { id: name, unit: 0, port: port_of(name, 0) }] }
    plan.parts.each { |part| send((@part = part).shape) }
    plan.programs.each { |each| add_program(each) }
    declare 'discovery::config', purged('puppet.d')
    declare 'discovery', "discovery_guard { '#{path('puppet.d')}': command => '#{path('discovery')}' }"
  end

  # The order of the classes is random, and the same at each commit.
  def to_s
    classes = @classes.sort_by { |name, _| Digest::SHA256.digest("#{@plan.order} #{name}") }.map do |name, lines|
      "class #{name} {\n  #{lines.uniq.join("\n  ")}\n} class { '#{name}': #{'stage => last' if name == LATE} }"
    end
    ['Service { provider => recorded } Package { provider => recorded } Exec { provider => simulated }',
     *("stage { 'last': require => Stage['main'] }" if @classes.key?(LATE)),
     *@defines.map { |head, body| "define #{head} { #{body} }" }, *classes].join("\n")
  end

  private

  attr_reader :settings

  def_delegators :@part, :id, :program, :other
  def_delegators :@host, :path

  def add_program(program)
    name = program.name
    own = settings[name]
    add_service(name, program.layout, own[:unit])
    definition = path('puppet.d/service_${title}.json')
    define 'discovery::service($port, $manages = undef)', <<~PUPPET.gsub(/\s+/, ' ')
      file { "#{definition}": content => "{\\"service\\":{\\"id\\":\\"${title}\\",\\"port\\":${port}}}" }
      if $manages {
        discovery_rolling_restart { $title:
          service_id => $title, definition => "#{definition}", command => '#{path('discovery')}', options => [] }
        discovery_rolling_scope { $title: manages => [$manages] }
      }
    PUPPET
    manages = "manages => Service['#{name}']" if program.guarded
    declare "profile::#{name}", "discovery::service { '#{own[:id]}': port => #{own[:port]}, #{manages} }"
  end

  def add_service(name, layout, unit)
    own = file("etc/#{name}/unit", content: unit)
    running = "service { '#{name}': ensure => running }"
    case layout
    when :profile then declare "profile::#{name}", "#{own} ~> #{running}"
    when :unit_file then add_wrapper('systemd::unit_file', '~>', name, unit)
    when :container then add_wrapper('docker::run', '->', name, unit)
    else
      declare "#{name}::main", own
      declare "#{name}::service", running
      declare "#{name}::server", "Class['#{name}::main'] ~> Class['#{name}::service']"
    end
  end

  def add_wrapper(type, arrow, name, unit)
    reload = 'exec { "unit ${title}": command => "copy etc/${title}/unit var/${title}/unit", refreshonly => true }'
    define "#{type}($unit)", "#{file('etc/${title}/unit', 'notify => Service[$title]', content: '${unit}')} ~> #{reload} " \
                             "#{arrow} service { $title: ensure => running }"
    declare "profile::#{name}", "#{type} { '#{name}': unit => #{unit} }"
  end

  def declare(name, *lines)
    @classes[name].concat(lines)
  end

  def define(head, body)
    @defines[head] = body
  end

  def version
    @versions.fetch(id)
  end

  def place
    format(@part.place, program)
  end

  # The module or profile that declares the service.
  def namespace
    @plan.programs.find { |each| each.name == program }.layout == :classes ? program : "profile::#{program}"
  end

  def config
    "#{program}::config"
  end

  def service
    "Service['#{program}']"
  end

  # The part's file that the program loads.
  def etc
    "etc/#{program}/#{id}"
  end

  # The part's file that the program does not load.
  def var
    "var/#{program}/#{id}"
  end

  # The part's file that belongs to no program.
  def base
    "var/base/#{id}"
  end

  def file(name, more = '', content: version)
    files << name
    %(file { "#{path(name)}": content => "#{content}", #{more} })
  end

  def purged(name, more = '')
    "file { '#{path(name)}': ensure => directory, recurse => true, purge => true, #{more} }"
  end

  def refreshed(command, more = '')
    "exec { '#{command}': refreshonly => true, tag => #{id}, #{more} }"
  end

  def fetch(name)
    outside[id] = version
    "exec { '#{id}': command => 'copy outside/#{id} #{name}', unless => 'same outside/#{id} #{name}' }"
  end

  def fragment(title, name, content)
    define 'concat', 'concat_file { $title: }'
    define 'concat::fragment($target, $content)', 'concat_fragment { $title: target => $target, content => $content }'
    %(concat::fragment { "#{title}": target => '#{path(name)}', content => "#{content}" })
  end

  def pair(content)
    back = "#{program}_back"
    declare config, file(etc, "notify => #{service}", content: content)
    declare back, file("etc/#{back}/#{id}", "notify => Service['#{back}']", content: content), "service { '#{back}': ensure => running }"
  end

  def port_of(name, number)
    8000 + (100 * Plan::PROGRAMS.index(name)) + number
  end

  def move_port
    number = port_of(program, version)
    declare config, file("etc/#{program}/port", "notify => #{service}", content: number)
    settings[program][:port] = number
  end
end
