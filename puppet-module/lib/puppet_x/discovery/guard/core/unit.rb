# frozen_string_literal: true

require_relative 'places'

module PuppetX
  module Discovery
    class Guard
      # The instances that share a turn, because they manage the same resource or replace each other, and how far that turn
      # has come in this run.
      #
      # @api private
      class Unit
        attr_reader :instances, :ids

        # @return [Symbol, nil] what the agent has granted: `:change`, or `:drain`
        attr_accessor :grant

        # Why the unit gets no turn in this run, or may not go on in it.
        attr_accessor :refusal

        # Why its changes could not be completed even with a turn.
        attr_accessor :obstacle

        # Whether this run has tried to change one of its resources.
        attr_accessor :attempted

        # An instance is guarded until its definition is gone, unless the catalog says that it is to go.
        def self.of(instances, state)
          guarded = instances.select do |one|
            one.declared || (one.registered && (one.ensure != :absent || instances.any? { |other| other.replaces?(one) }))
          end
          groups = guarded.reduce([]) do |all, one|
            joined, others = all.partition { |group| group.any? { |other| related?(one, other) } }
            others << (joined.flatten << one)
          end
          groups.map { |group| new(group, state) }.sort_by(&:ids)
        end

        def self.related?(one, other)
          one.shares_resource?(other) || one.replaces?(other) || other.replaces?(one)
        end

        def initialize(instances, state)
          @instances = instances.partition(&:declared).flatten
          @ids = instances.map(&:id).uniq.sort
          @new = instances.none?(&:registered) && !among?(state.open)
          @repair = among?(state.changed | state.unproved)
          @waited = among?(state.asked) || state.of(state.held, self).any?
        end

        # Why its changes are held.
        def reason
          refusal || obstacle
        end

        def among?(others)
          !(ids & others).empty?
        end

        # New instances have no clients yet, and a machine without the agent has none.
        def needs_turn?
          !@new && !instances.first.command.nil?
        end

        # Whether an earlier turn has left the instances unproved.
        def repair?
          @repair
        end

        # Whether an earlier run has held a change, or has ended while it waited for its turn.
        def waited?
          @waited
        end

        def name
          (instances.any?(&:declared) ? instances.select(&:declared) : instances).map(&:id).uniq.join(', ')
        end

        def manages
          @manages ||= instances.flat_map(&:manages).uniq
        end

        def definitions
          @definitions ||= instances.map(&:definition)
        end

        def ports
          instances.flat_map { |one| [one.port, one.old_port] }.compact.uniq
        end

        def services(catalog)
          manages.map { |ref| catalog[ref] }.select { |resource| resource&.type == :service }
        end

        # The names of the classes that declare the instances. Puppet gives them as tags to the classes that these declare.
        def profiles
          instances.filter_map { |one| one.containers&.grep(/\AClass\[/)&.first }.map { |container| Places.name_of(container) }
        end

        # The instances that have left the catalog without a replacement.
        def lost
          instances.reject { |one| one.declared || one.ensure || instances.any? { |other| other.replaces?(one) } }
        end
      end
    end
  end
end
