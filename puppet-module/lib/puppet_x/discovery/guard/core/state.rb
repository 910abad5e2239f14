# frozen_string_literal: true

module PuppetX
  module Discovery
    class Guard
      # What the guard must know of earlier runs.
      #
      # @api private
      class State
        TABLES = %w[instances refreshes held failed created].freeze
        LISTS = %w[asked open changed unproved valid].freeze

        # @return [Hash] {Instance#to_stored} of each instance, by its id
        attr_reader :instances

        # @return [Hash] the ids of the instances that guarded a resource in the last run, by its key
        attr_accessor :guarded

        # @return [Hash] the digest, words and commands of each resource as it was last applied, by its key
        attr_accessor :applied

        # @return [Hash] the ids of the instances concerned, by the reference of a resource. Puppet sends a refresh only
        #   once, so `refreshes` has those that are still due.
        attr_reader :refreshes, :held, :failed

        # @return [Hash] the ids of the instances whose unproved turn has created a file, by its path
        attr_reader :created

        # @return [Array] the ids of the instances for which the agent may still have a request
        attr_reader :asked

        # @return [Array] the ids of the instances whose turn no run has completed; those of them whose turn has changed
        #   something; those whose last turn has failed
        attr_reader :open, :changed, :unproved

        # @return [Array] the services whose configuration was valid before their open turn
        attr_reader :valid

        def initialize(stored = {})
          # Versions up to 0.5.0 have stored less.
          stored = { 'guarded' => stored['purgeable'], 'changed' => stored['open'].dup,
                     'asked' => stored['held']&.values&.flatten&.uniq }.merge(stored)
          @instances, @refreshes, @held, @failed, @created = TABLES.map { |key| stored[key] || {} }
          @guarded, @applied = %w[guarded applied].map { |key| stored[key] || {} }
          @asked, @open, @changed, @unproved, @valid = LISTS.map { |key| stored[key] || [] }
        end

        # Without `guarded` and `applied`, which grow with the catalog.
        def to_stored
          (TABLES + LISTS).to_h { |key| [key, public_send(key)] }
        end

        # The keys in one of the tables that concern a unit.
        def of(table, unit)
          table.select { |_, ids| unit.among?(ids) }.keys
        end

        # Adds a unit to one of the lists, or removes it.
        def mark(list, unit, member)
          list.replace(member ? list | unit.ids : list - unit.ids)
        end
      end
    end
  end
end
