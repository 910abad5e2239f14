# frozen_string_literal: true

require 'set'
require 'tmpdir'
require_relative '../../../../facter/test_configuration'
require_relative '../../resources/io/discovery/spec/guard/machine'

# Puppet can be set up only once in a process.
module GuardedMachine
  def self.home
    @home ||= Dir.mktmpdir('guard').tap do |home|
      at_exit { FileUtils.remove_entry(home) }
      Dir.mkdir("#{home}/modules")
      File.symlink(File.expand_path('../../../../../puppet-module', __dir__), "#{home}/modules/discovery")
      Machine.prepare(home, "#{home}/modules")
    end
  end
end

RSpec.shared_context 'with a guarded machine' do
  let(:machine) { Machine.new(Dir.mktmpdir('machine', GuardedMachine.home)) }
  let(:turn) { %w[change drain] }
  let(:no_turn) { [] }

  # While the file `down` exists, the command fails unless it may go on without the agent. The script `meanwhile`
  # runs while Puppet waits for it.
  before do
    File.write(machine.path('command'), <<~'SH', perm: 0o755)
      #!/bin/sh
      home=${0%/*}
      echo "$@" >"$home/arguments"
      [ ! -e "$home/meanwhile" ] || . "$home/meanwhile"
      case $* in
        *-without-leader*) ;;
        *) [ ! -e "$home/down" ] || { echo 'the agent does not answer' >&2; exit 1; } ;;
      esac
      exec "$home/discovery" "$@"
    SH
  end

  # Applies the program `app` with this configuration, and returns the journal of the run.
  def run(version, grants, *classes, service: '', **options)
    machine.apply(compile(<<~PUPPET), grants, **options)
      class app {
        file { '#{machine.path('etc/app')}': content => '#{version}', notify => Service['app'], tag => 'configuration' }
        service { 'app': ensure => running, provider => recorded, #{service} }
      }
      class discovery::config {
        file { '#{machine.path('puppet.d')}': ensure => directory, recurse => true, purge => true }
        discovery_guard { '#{machine.path('puppet.d')}': command => '#{machine.path('command')}' }
      }
      include app, discovery::config
      #{classes.join("\n")}
    PUPPET
  end

  # As with the default of Puppet 8, a Deferred value is computed only when the run reaches its resource.
  def compile(code)
    Machine.compile(code).tap do |catalog|
      next unless code.include?('Deferred(')

      Puppet::Pops::Evaluator::DeferredResolver.resolve_and_replace(nil, catalog, catalog.environment_instance, false)
    end
  end

  # What discovery::service declares.
  def instance(id = 'web', manages: "Service['app']", declared_in: 'profile::web', whole_run: false, scope: '', port: 80)
    definition = machine.path("puppet.d/service_#{id}.json")
    <<~PUPPET
      define discovery::#{id}() {
        file { '#{definition}': content => '#{JSON.generate('service' => { 'id' => id, 'port' => port })}' }
        discovery_rolling_restart { '#{id}':
          service_id => '#{id}', definition => '#{definition}', command => '#{machine.path('command')}', options => [],
        }
        discovery_rolling_scope { '#{id}': manages => [#{manages}], whole_run => #{whole_run}, #{scope} }
      }
      class #{declared_in} { discovery::#{id} { '#{id}': } }
      include #{declared_in}
    PUPPET
  end

  # Replaces a file of the guard's state by the one that a released version has written.
  def restore_state(version, extension)
    released = File.expand_path("../../../../../acceptance/src/test/resources/released/guard-#{version}.#{extension}", __dir__)
    machine.write("state/discovery_guard.#{extension}", File.read(released).gsub('/srv/machine', machine.home))
  end

  # The configuration on the disk, and the one that the program has read.
  def versions
    [machine.read('etc/app'), machine.read('run/app')&.then { |text| JSON.parse(text).dig('etc/app', 0) }]
  end
end
