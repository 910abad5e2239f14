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
        # The move of an instance without `manages`. A purged rule does not tell its port.
        Move = Struct.new(:definition, :from, :to) do
          def part?(resource)
            resource.equal?(definition) || resource.mentions?(to) || (resource.firewall? && resource.purged?) ||
              resource.filtered_ports.any? { |range| range.cover?(from) || range.cover?(to) }
          end
        end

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

        # The units whose turns a change needs because it moves an instance without `manages`. The first call must precede
        # the first change of the run, which may replace a definition.
        def for_unguarded(resource)
          @unguarded ||= unguarded_moves
          return [] if @scope.exempt?(resource)

          @unguarded.select { |move| move.part?(resource) }.flat_map { |move| @partners[move] ||= partners_of_unguarded(move) }
        end

        private

        # A repair waits for no other unit.
        def partners(unit)
          return [] if @units.one? || unit.new_ports.empty? || unit.repair?

          services = unit.manages.map { |ref| @catalog[ref] }.select { |one| one&.type == :service }
          could_hold(@units - [unit], services) { |file| @scope.owners(file).include?(unit) }
        end

        def unguarded_moves
          @catalog.declared.select { |one| @scope.definition?(one) && @scope.owners(one).empty? }.filter_map do |definition|
            from, to = definition.service_ports
            Move.new(definition, from, to) if from && to && from != to
          end
        end

        def partners_of_unguarded(move)
          parts = @catalog.declared.select { |resource| move.part?(resource) }
          could_hold(@units, (parts + parts.flat_map(&:targets)).reject(&:firewall?)) { |file| move.part?(file) }
        end

        # The units that could hold one of these resources, or a file of firewall rules for which the block is true.
        def could_hold(units, resources)
          open = @catalog.declared.reject { |resource| @settled.key?(resource) }
          units.select do |unit|
            rules, rest = open.select { |resource| @scope.owners(resource).include?(unit) }.partition(&:rule_file?)
            rules.any? { |file| yield(file) && (file.changed_lines&.flatten || unit.new_ports).any? } || precede?(rest, resources)
          end
        end

        # Any package may turn out to need a change.
        def precede?(earlier, later)
          dependents = Dependents.new(@scope, %i[service])
          earlier.each { |resource| dependents.add(resource) }
          later.any? { |resource| dependents.include?(resource) }
        end
      end
    end
  end
end
