# frozen_string_literal: true

module PuppetX
  module Discovery
    class Guard
      # The resources that wait because they depend on a held change.
      #
      # @api private
      class Dependents
        def initialize(scope)
          @scope = scope
          # `:all` if everything after the resource waits, too; `:unguarded` if other units go on.
          @waiting = {}.compare_by_identity
          @shared = {}.compare_by_identity
        end

        def add(held)
          @waiting[held] = :all
          # Many programs share one reload of systemd or one update of apt, and the held change will run it again.
          held.targets.each { |target| @shared[target] = true if target.refresh_only? && @scope.owners(target).empty? }
          follow(held)
        end

        def include?(resource)
          @waiting.key?(resource) && !@shared.key?(resource)
        end

        # Adds what depends on a waiting resource. Puppet generates some resources only when it reaches their parent.
        def follow(first)
          queue = [first]
          while (resource = queue.pop)
            resource.dependents.each do |dependent|
              kind = @shared.key?(dependent) ? :unguarded : @waiting[resource]
              next if [:all, kind].include?(@waiting[dependent]) || independent?(dependent, kind)

              @waiting[dependent] = kind
              queue << dependent
            end
          end
        end

        private

        # A stage only orders its classes.
        def independent?(resource, kind)
          resource.ends_stage? || @scope.agent?(resource) || (kind == :unguarded && !resource.relay? && @scope.owners(resource).any?)
        end
      end
    end
  end
end
