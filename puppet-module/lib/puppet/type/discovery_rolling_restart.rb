# frozen_string_literal: true

require 'digest'
require 'fileutils'
require_relative '../../puppet_x/discovery/turn'

Puppet::Type.newtype(:discovery_rolling_restart) do
  @doc = <<-TEXT
    @summary Makes the service that it notifies restart in turns. `discovery::service` declares it for `manages`.

    Puppet sends a refresh only once. So a file in Puppet's `statedir` records it until the restart has been run, and
    this resource repeats it in every run while that file exists.

    @api private
  TEXT

  newparam(:name, namevar: true) { desc 'Any unique name.' }
  newparam(:service_id) { desc 'The id of the instance.' }
  newparam(:definition) { desc 'Its definition file. An instance without one at the start of the run is new.' }
  newparam(:command) { desc "The path of the agent's command." }
  newparam(:options) { desc 'Options for `discovery rolling`.' }

  newproperty(:restart) do
    desc 'Whether a restart is `pending`; only `done` can be declared.'
    newvalues(:done)
    defaultto :done

    def retrieve
      resource.pending? ? :pending : :done
    end

    # The event of this change refreshes the service.
    def sync; end

    def change_to_s(_from, _to)
      'repeats the refresh that an earlier run has postponed'
    end
  end

  # Puppet calls this before it orders the resources.
  def generate
    # Beside its service, the resource cannot close a cycle with the relationships of discovery::service.
    catalog.adjacent(self, direction: :in, type: :edges).each { |edge| catalog.remove_edge!(edge) }
    catalog.add_edge(catalog.container_of(service), self)
    intercept if equal?(instances.first)
    []
  end

  def pending?
    File.exist?(marker) && service[:ensure] != :stopped
  end

  def service
    @service ||= catalog.resource(self[:notify].first.to_s)
  end

  private

  # The resources of all instances that the service provides. They share one turn.
  def instances
    catalog.resources.select { |other| other.instance_of?(self.class) && other.service.equal?(service) }
  end

  def marker
    File.join(Puppet[:statedir], "discovery-restart-#{Digest::SHA256.hexdigest(service.ref)[0, 16]}")
  end

  # New instances have no clients yet, and the agent may not know them.
  def intercept
    ids = instances.select { |each| File.exist?(each[:definition]) }.map { |each| each[:service_id] }
    ids = [] unless File.executable?(self[:command])
    original = service.method(:refresh)
    in_turn = method(:refresh_in_turn)
    service.define_singleton_method(:refresh) { in_turn.call(ids, original) }
  end

  def refresh_in_turn(ids, original)
    restart = lambda do
      original.call
    ensure
      FileUtils.rm_f(marker)
    end
    return original.call unless service.provider.status == :running
    return restart.call if ids.empty?

    File.open(marker, 'w') do |file|
      file.puts(service.ref)
      file.fsync
    end
    postponed = PuppetX::Discovery::Turn.new(command_line(ids)).take(service.method(:notice), &restart)
    service.warning("#{postponed}\nThe service was not restarted; the next run tries again.") if postponed
  end

  def command_line(ids)
    reason = "configuration version #{catalog.version}".gsub(/[[:cntrl:]]/, ' ')[0, 200]
    [self[:command], 'rolling', *ids.map { |id| "-service=#{id}" }, *self[:options], '-author=Puppet', "-reason=#{reason}"]
  end
end
