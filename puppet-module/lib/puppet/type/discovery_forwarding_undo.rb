# frozen_string_literal: true

Puppet::Type.newtype(:discovery_forwarding_undo) do
  @doc = <<-TEXT
    @summary Tells `discovery_fallback` how to undo a change of DNS forwarding. The class `discovery::forwarder` declares it.

    @api private
  TEXT

  newparam(:name, namevar: true) { desc 'Any unique name.' }
  newparam(:paths) { desc 'The files to restore.' }
  newparam(:stop) { desc 'A shell command that runs before they are restored.' }
  newparam(:start) { desc 'A shell command that puts them into effect, whether or not they exist.' }
end
