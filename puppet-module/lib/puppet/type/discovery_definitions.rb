# frozen_string_literal: true

Puppet::Type.newtype(:discovery_definitions) do
  @doc = <<-TEXT
    @summary Makes a run that fails halfway leave the last whole declaration of each service. The class `discovery` declares it.

    @api private
  TEXT

  newparam(:name, namevar: true) { desc 'The directory of the definitions.' }

  # A Puppet server creates no instance, and so does not load the library.
  def initialize(*)
    require_relative '../../puppet_x/discovery/definitions'
    super
  end
end
