# frozen_string_literal: true

module PuppetX
  module Discovery
    class Definitions
      # Adds relationships to the graph of a run, and never closes a cycle.
      #
      # @api private
      class Order
        def initialize(graph)
          @graph = graph
        end

        # Applies `later` after `earlier`. If the manifest has the opposite order, `later` moves: the resources between
        # the two no longer wait for it, and all others still do.
        def follow(later, earlier)
          between = reachable(earlier, :in, reachable(later, :out))
          bypass(later, between) if between.any?
          @graph.add_relationship(earlier, later)
        end

        # Gives `resource` the relationships of `other`, whose work it does.
        def stand_in(resource, other)
          @graph.direct_dependencies_of(other).each { |dependency| follow(resource, dependency) unless dependency.equal?(resource) }
          follow(other, resource)
          edges(other).each { |edge| @graph.add_relationship(resource, edge.target, edge.label) }
        end

        # Lets nothing wait for a resource.
        def release(resource)
          edges(resource).each { |edge| @graph.remove_edge!(edge) }
        end

        private

        def edges(resource)
          @graph.adjacent(resource, direction: :out, type: :edges)
        end

        # A resource and those that it reaches, as the keys of a hash. Puppet's own search takes quadratic time.
        def reachable(start, direction, within = nil)
          found = {}.compare_by_identity
          queue = [start]
          while (resource = queue.pop)
            next if found.key?(resource) || (within && !within.key?(resource))

            found[resource] = true
            queue.concat(@graph.adjacent(resource, direction: direction))
          end
          found
        end

        def bypass(resource, between)
          notified = notified_by(resource)
          exits = between.keys.flat_map { |one| edges(one) }.reject { |edge| between.key?(edge.target) }
          edges(resource).select { |edge| between.key?(edge.target) }.each do |edge|
            @graph.direct_dependencies_of(resource).each { |dependency| @graph.add_relationship(dependency, edge.target) }
            @graph.remove_edge!(edge)
          end
          exits.each { |edge| @graph.add_relationship(resource, edge.target, (edge.label if notified.include?(edge.source))) }
        end

        # The resource, and the ends of the containers that pass its events on.
        def notified_by(resource)
          found = [resource]
          found.each do |one|
            found.concat(edges(one).select { |edge| edge.callback && edge.target.type == :whit }.map(&:target) - found)
          end
        end
      end
    end
  end
end
