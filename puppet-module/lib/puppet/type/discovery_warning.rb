# frozen_string_literal: true

Puppet::Type.newtype(:discovery_warning) do
  @doc = <<-TEXT
    @summary Repeats a warning of the compilation in the node's run. Unlike `notify`, it does not count as a change.

    @api private
  TEXT

  newparam(:name, namevar: true) { desc 'Any unique name.' }
  newparam(:message) { desc 'The text.' }

  # `puppet apply` has printed it while it compiled.
  def pre_run_check
    Puppet.warning(self[:message]) if Puppet.run_mode.agent?
  end
end
