# frozen_string_literal: true

# @summary Returns whether the last name of a URI consists of variables that are undefined or empty.
#
# What is left of such a URI looks like the folder that has the data of all other machines.
#
# @api private
Puppet::Functions.create_function(:'discovery_hiera::unnamed') do
  # @param uri the URI after interpolation
  # @param context the lookup context of that URI
  # @return [Boolean]
  dispatch :unnamed? do
    param 'String[1]', :uri
    param 'Puppet::LookupContext', :context
  end

  def unnamed?(uri, context)
    parts = %r<\A(kv:(?:.*/)?)(?:%\{[^}]*\})+(/*)\z>.match(declared(context) || uri)
    return false unless parts

    fixed = parts.captures.join.split(/%\{[^}]*\}/, -1)
    uri.match?(/\A#{fixed.map { |text| Regexp.escape(text) }.join('.*')}\z/)
  end

  # The URI as hiera.yaml has it, or nil if no level has called the backend. Hiera has no interface for
  # that, but each level keeps its contexts by their locations. The specs check this on every supported Puppet.
  def declared(context)
    own = context.instance_variable_get(:@function_context)
    fields(levels(context), :@contexts).map { |contexts| contexts.key(own) }.compact.first&.original_location
  end

  def levels(context)
    adapter = context.invocation&.lookup_adapter
    return [] unless adapter

    layers = fields([adapter], :@global_provider, :@env_provider) << adapter[context.module_name]
    fields(fields(layers, :@config), :@data_providers, :@default_data_providers).flatten
  end

  def fields(objects, *names)
    objects.product(names).map { |object, name| object.instance_variable_get(name) }.compact
  end
end
