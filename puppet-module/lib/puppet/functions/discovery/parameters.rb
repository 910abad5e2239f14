# frozen_string_literal: true

# @summary Returns the parameters of the calling class or defined type that are not undef.
#
# @api private
#
# @example those that are keys of a check
#   discovery::parameters(Discovery::Check_definition)
Puppet::Functions.create_function(:'discovery::parameters', Puppet::Functions::InternalFunction) do
  # @param known a Struct type; only the parameters that are named like its keys are returned
  # @return [Hash] the values by name, in the order of their declaration
  dispatch :parameters do
    scope_param
    optional_param 'Type', :known
    return_type 'Hash'
  end

  def parameters(scope, known = nil)
    names = scope.source&.arguments.to_h.keys
    names &= known.resolved_type.elements.map(&:name) if known
    call_function('discovery::without_undef', names.to_h { |name| [name, scope[name]] })
  end
end
