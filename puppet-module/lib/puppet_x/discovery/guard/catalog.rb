# frozen_string_literal: true

require_relative 'resource'

module PuppetX
  module Discovery
    class Guard
      # The catalog of a transaction, as the core sees it.
      #
      # @api private
      class Catalog
        attr_reader :transaction

        # The resources that Puppet has not generated during the run; the classes, nodes, stages and defined types.
        attr_reader :declared, :containers

        def initialize(transaction)
          @transaction = transaction
          @catalog = transaction.catalog
          @views = {}.compare_by_identity
          @containers, @declared = resources.partition { |resource| %i[component stage].include?(resource.type) }
          @known = @views.dup
        end

        def [](ref)
          @catalog.resource(ref)&.then { |resource| view(resource) }
        end

        def view(resource)
          @views[resource] ||= Resource.new(self, resource)
        end

        def resources
          @catalog.resources.map { |resource| view(resource) }
        end

        def generated?(resource)
          !@known.key?(resource)
        end

        # The resource of puppetlabs-concat that generates this file.
        def concat(path)
          @concats ||= declared.select { |resource| resource.type == :concat_file }.to_h { |resource| [resource.path, resource] }
          @concats[path]
        end

        # The declared directories that contain a path.
        def directories_of(path)
          return [] if path.count('/') < 2

          @paths ||= declared.select(&:path).to_h { |resource| [resource.path.b, true] }
          File.dirname(path).then { |parent| [*(parent if @paths.key?(parent)), *directories_of(parent)] }
        end

        # The declared resources that purge, tidy or recurse.
        def generators
          @generators ||= declared.select(&:generator?)
        end
      end
    end
  end
end
