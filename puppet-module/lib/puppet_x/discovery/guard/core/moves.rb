# frozen_string_literal: true

require_relative 'dependents'
require_relative 'scope'

module PuppetX
  module Discovery
    class Guard
      # Decides whose turns a move to another port needs. Program, firewall and definition must all move, or clients are
      # refused. So a move begins only with the turn of each unit that could later hold a part of it.
      #
      # @api private
      class Moves
        # @param settled has as keys the resources that can no longer be held in this run
        def initialize(catalog, units, earlier, settled)
          @catalog = catalog
          @units = units
          @settled = settled
          # The run's own scope must not judge a file before its source has changed.
          @scope = Scope.new(catalog, units, earlier)
          @partners = {}.compare_by_identity
        end

        # These units, and those that their moves need.
        def with_partners(units)
          more = units.flat_map { |unit| @partners[unit] ||= partners(unit) } - units
          more.empty? ? units : with_partners(@units & (units | more))
        end

        private

        # A repair waits for no other unit.
        def partners(unit)
          return [] if @units.one? || unit.new_ports.empty? || unit.repair?

          open = @catalog.declared.reject { |resource| @settled.key?(resource) }
          (@units - [unit]).select do |other|
            rules, rest = open.select { |resource| @scope.owners(resource).include?(other) }.partition(&:rule_file?)
            rules.any? { |file| changes_for_both?(file, unit, other) } || precede_service?(rest, unit)
          end
        end

        def changes_for_both?(file, unit, other)
          @scope.owners(file).include?(unit) && (file.changed_lines&.flatten || other.new_ports).any?
        end

        def precede_service?(resources, unit)
          dependents = Dependents.new(@scope)
          resources.each { |resource| dependents.add(resource) }
          unit.manages.map { |ref| @catalog[ref] }.any? { |one| one&.type == :service && dependents.include?(one) }
        end
      end
    end
  end
end
