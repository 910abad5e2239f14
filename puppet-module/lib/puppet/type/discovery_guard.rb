# frozen_string_literal: true

Puppet::Type.newtype(:discovery_guard) do
  @doc = <<-TEXT
    @summary Guards the instances of the last run in a catalog that has lost them. The class `discovery` declares it.

    @api private
  TEXT

  newparam(:name, namevar: true) { desc 'The directory of the definitions.' }
  newparam(:command) { desc "The path of the agent's command." }
  newparam(:options) { desc 'Options for `discovery rolling`, if the last run has stored none.' }

  # A Puppet server creates no instance, and so does not load the library.
  def initialize(*)
    super
    require_relative '../../puppet_x/discovery/guard/hooks' if needs_guard?
  end

  # Puppet calls it also for a resource that tags leave out.
  def pre_run_check
    require_relative '../../puppet_x/discovery/run_metrics'
    PuppetX::Discovery::RunMetrics.note_tags
  end

  # Whether the stored state has an instance in this directory.
  def needs_guard?
    File.binread(File.join(Puppet[:statedir], 'discovery_guard.json')).include?("#{self[:name]}/service_".b)
  rescue SystemCallError
    false
  end
end
