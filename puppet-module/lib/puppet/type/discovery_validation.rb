# frozen_string_literal: true

Puppet::Type.newtype(:discovery_validation) do
  @doc = <<-TEXT
    @summary Validates the changed files of a run together, instead of starting a process for each. The class `discovery` declares it.

    @api private
  TEXT

  newparam(:name, namevar: true) { desc "The path of the agent's command." }

  # A Puppet server creates no instance, and so does not load the library.
  def initialize(*)
    require_relative '../../puppet_x/discovery/validation'
    super
  end

  # Puppet calls this before it applies any resource.
  def pre_run_check
    PuppetX::Discovery::Validation.new(self[:name], catalog).install
  end
end
