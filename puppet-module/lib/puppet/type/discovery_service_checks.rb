# frozen_string_literal: true

Puppet::Type.newtype(:discovery_service_checks) do
  @doc = <<-TEXT
    @summary Tells `discovery_definitions` which `discovery::check` resources are written into the file of a service.

    @api private
  TEXT

  newparam(:name, namevar: true) { desc 'The path of the file of the service.' }
  newparam(:files) { desc 'By the id of each check, the path of the absent `file` resource that has its relationships.' }
end
