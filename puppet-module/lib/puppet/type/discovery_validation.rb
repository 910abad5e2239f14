# frozen_string_literal: true

require_relative '../../puppet_x/discovery/validation'

Puppet::Type.newtype(:discovery_validation) do
  @doc = <<-TEXT
    @summary Validates the changed files of a run together, instead of starting a process for each. The class `discovery` declares it.

    @api private
  TEXT

  newparam(:name, namevar: true) { desc "The path of the agent's command." }

  # Puppet calls this before it applies any resource.
  def pre_run_check
    PuppetX::Discovery::Validation.new(self[:name], catalog).install
  end
end
