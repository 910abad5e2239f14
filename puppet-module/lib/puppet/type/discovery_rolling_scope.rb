# frozen_string_literal: true

Puppet::Type.newtype(:discovery_rolling_scope) do
  @doc = <<-TEXT
    @summary Says what the `discovery_rolling_restart` of the same name guards. `discovery::service` declares both.

    @api private
  TEXT

  newparam(:name, namevar: true) { desc 'The name of the `discovery_rolling_restart`.' }
  newparam(:manages) { desc 'The resources and classes behind the instance.' }
  newparam(:whole_run) { desc 'Whether all resources of the catalog are guarded.' }
  newparam(:validate_command) { desc "The program and arguments that validate the instance's configuration." }
  newparam(:skip_validation) { desc 'Whether no command validates it.' }
  newparam(:restart_first) { desc 'Whether the first machine of a rollout restarts its services.' }
end
