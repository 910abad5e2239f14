# frozen_string_literal: true

# After Puppet has loaded a plugin, even a needless require makes Ruby 3.1 resolve the paths of all loaded files.
require 'digest' unless defined?(Digest)

# @summary Logs a warning in the compilation and in the node's run. `warning` reaches only the Puppet server's log.
#
# @api private
#
# @example
#   discovery::warn('discovery: the key ui_content_path has no effect') # => undef
Puppet::Functions.create_function(:'discovery::warn') do
  # @param message the text, which becomes part of the catalog
  # @return [Undef]
  dispatch :warn_of do
    param 'String[1]', :message
    return_type 'Undef'
  end

  def warn_of(message)
    title = Digest::SHA256.hexdigest(message)[0, 16]
    Puppet.warning(message)
    if compiling? && !closure_scope.catalog.resource('Discovery_warning', title)
      call_function('create_resources', 'discovery_warning', title => { 'message' => message })
    end
    nil
  end

  # False in a Deferred call, which the node makes itself.
  def compiling?
    closure_scope.respond_to?(:compiler) && closure_scope.compiler.respond_to?(:add_resource)
  end
end
