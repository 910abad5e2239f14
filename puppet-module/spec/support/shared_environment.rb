# frozen_string_literal: true

# Keeps the loaded manifests, functions and data types from one catalog to the next, as a Puppet server does.
# rspec-puppet loads them again for each example, which takes several times as long as the compilation.
#
# An example needs the metadata `:own_environment` if its pre_condition defines a class, a define or a function, or if it
# tests a function and has any pre_condition.
module SharedEnvironment
  # Replaces only the code of the site where Puppet would forget all classes.
  module SiteCode
    def check_for_reparse
      types = known_resource_types
      types.instance_variable_get(:@hostclasses).delete('')
      types.instance_variable_get(:@nodes).clear
      types.instance_variable_get(:@node_list).clear
      types.import_ast(perform_initial_import, '')
    end
  end

  def self.like(environment)
    @like ||= environment.extend(SiteCode)
  end

  def setup_puppet(example)
    super
    return if RSpec.current_example.metadata[:own_environment]

    shared = SharedEnvironment.like(current_environment)
    Puppet.push_context({ environments: Puppet::Environments::Static.new(shared), current_environment: shared,
                          loaders: Puppet::Pops::Loaders.new(shared) })
    # The examples of functions compile without this call, and would evaluate the previous site.
    shared.check_for_reparse
  end

  RSpec::Puppet::Adapters.get.class.prepend(self)
end
