# frozen_string_literal: true

# @summary Tags each service that has a Sensitive or Deferred command, when the catalog is complete.
#
# The guard stores the other commands of services. During a run, Puppet no longer tells the two kinds apart.
#
# @api private
#
# @example
#   discovery::tag_secret_commands() # => undef
Puppet::Functions.create_function(:'discovery::tag_secret_commands', Puppet::Functions::InternalFunction) do
  # @return [Undef]
  dispatch :tag_secret_commands do
    scope_param
    return_type 'Undef'
  end

  def tag_secret_commands(scope)
    function = self
    validator = Class.new(Puppet::Parser::Compiler::CatalogValidator) do
      define_method(:validate) do
        catalog.resources.each { |resource| resource.tag('discovery_secret_command') if function.secret?(resource) }
      end
    end
    scope.compiler.add_catalog_validator(validator)
    nil
  end

  def secret?(resource)
    resource.type == 'Service' && %i[start binary status pattern].any? do |name|
      resource.sensitive_parameters.include?(name) || !(resource[name] || '').is_a?(String)
    end
  end
end
