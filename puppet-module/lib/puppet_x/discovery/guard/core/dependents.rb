# frozen_string_literal: true

module PuppetX
  module Discovery
    class Guard
      # The resources that wait because they depend on a held change.
      #
      # @api private
      class Dependents
        # How much waits after a resource, in rising order: after a shared command, what needs it; all that no other unit
        # guards; everything.
        KINDS = [nil, :shared, :unguarded, :all].freeze

        # @param examined the types that need a shared command only for a change of their own: a package may come from a
        #   held source, and a new service from a held unit file
        def initialize(scope, examined = %i[package service])
          @scope = scope
          @examined = examined
          @after_shared = {}.compare_by_identity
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

        # Takes a resource that is out of sync, and returns whether it waits for a shared command.
        def postpone?(resource)
          return false if !@after_shared.key?(resource) || resource.crashed?

          @waiting[resource] ||= :unguarded
          follow(resource)
          true
        end

        # Adds what depends on a waiting resource. Puppet generates some resources only when it reaches their parent.
        def follow(first)
          queue = [first]
          while (resource = queue.pop)
            resource.dependents.each do |dependent|
              kind = kind_of(dependent, @waiting[resource])
              next if KINDS.index(kind) <= KINDS.index(@waiting[dependent]) || independent?(dependent, kind)
              next @after_shared[dependent] = true if @waiting[resource] == :shared && @examined.include?(dependent.type)

              @waiting[dependent] = kind
              queue << dependent
            end
          end
        end

        private

        def kind_of(resource, previous)
          return :shared if @shared.key?(resource)

          previous == :shared && !resource.relay? ? :unguarded : previous
        end

        # A stage only orders its classes.
        def independent?(resource, kind)
          resource.ends_stage? || @scope.agent?(resource) || (kind != :all && !resource.relay? && @scope.owners(resource).any?)
        end
      end
    end
  end
end
