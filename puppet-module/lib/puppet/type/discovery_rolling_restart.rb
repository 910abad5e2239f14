# frozen_string_literal: true

Puppet::Type.newtype(:discovery_rolling_restart) do
  @doc = <<-TEXT
    @summary Makes the guarded resources of an instance change only in this machine's turn.

    `discovery::service` declares it for `manages`. The resource itself changes nothing, and its place in the order of
    the catalog does not matter.

    @api private
  TEXT

  newparam(:name, namevar: true) { desc 'Any unique name.' }
  newparam(:service_id) { desc 'The id of the instance.' }
  newparam(:definition) { desc 'Its definition file. An instance without one at the start of the run is new.' }
  newparam(:command) { desc "The path of the agent's command." }
  newparam(:options) { desc 'Options for `discovery rolling`.' }
  newparam(:manages) { desc 'Unused; see `discovery_rolling_scope`.' }
  newparam(:whole_run) { desc 'Unused; see `discovery_rolling_scope`.' }

  # A Puppet server creates no instance, and so does not load the library.
  def initialize(*)
    require_relative '../../puppet_x/discovery/guard/hooks'
    super
  end

  # The resources behind the instance.
  def managed
    @managed ||= [rolling_scope[:manages]].flatten.compact.map do |reference|
      catalog.resource(reference.to_s) ||
        raise(Puppet::Error, "Discovery::Service '#{self[:service_id]}' manages #{reference}, which is not in the catalog: " \
                             "declare it, or correct the parameter 'manages'")
    end
  end

  def whole_run?
    rolling_scope[:whole_run]
  end

  # The command that validates the configuration; empty for none, nil for the built-in one.
  def validation
    given = rolling_scope.original_parameters
    given[:skip_validation] ? [] : given[:validate_command]&.then { |argv| Array(argv) }
  end

  def restart_first?
    rolling_scope.original_parameters[:restart_first]
  end

  def needs_guard?
    true
  end

  private

  def rolling_scope
    @rolling_scope ||= catalog.resource(:discovery_rolling_scope, title)
  end
end
