# frozen_string_literal: true

require_relative 'exemptions'
require_relative 'places'

module PuppetX
  module Discovery
    class Guard
      # Decides which units guard a resource.
      #
      # @api private
      class Scope
        # Puppet must be able to repair the agent without a turn, which needs the agent.
        AGENT = /\AClass\[Discovery::(?:Install|Repository|Config|Daemon|Removal|Certificates_removal)\]\z/.freeze

        # @param earlier {State#guarded}: a commit cannot take its own changes out of the guard
        def initialize(catalog, units, earlier = {})
          @catalog = catalog
          @units = units
          @earlier = earlier
          @places = Places.new(catalog, units)
          @exemptions = Exemptions.new(catalog)
          @whole = units.select { |unit| unit.instances.any?(&:whole_run) }
          @owners = {}.compare_by_identity
        end

        def owners(resource)
          @owners[resource] ||= if exempt?(resource)
                                  of_last_run(resource.key)
                                elsif agent?(resource) || definition?(resource)
                                  of_definition(resource) | listing(resource)
                                elsif resource.rule_file?
                                  @whole | of_rule_file(resource)
                                else
                                  @whole | of_catalog(resource, resource.fragments) | of_firewall(resource) | of_last_run(resource.key)
                                end
        end

        def exempt?(resource)
          @exemptions.include?(resource)
        end

        def agent?(resource)
          resource.containers.any?(AGENT)
        end

        # Whether the resource is the file of an instance or of a check, which belongs to that instance alone.
        def definition?(resource)
          @directories ||= @units.flat_map(&:definitions).map { |path| path[%r{\A.*/}] }.uniq
          resource.path && @directories.any? { |directory| resource.path.start_with?("#{directory}service_", "#{directory}check_") }
        end

        def of_last_run(key)
          ids = @earlier[key]
          ids ? @units.select { |unit| unit.among?(ids) } : []
        end

        # The old and the new ports of the instances that move, also of those without `manages`, as {Resource#words}.
        def moved_ports
          @catalog.declared.select { |resource| definition?(resource) }.flat_map(&:moved_ports)
        end

        private

        def of_catalog(resource, fragments)
          affected = (resource.targets + fragments).flat_map { |other| owners(other) }
          listed = listing(resource)
          return listed | affected if listed.any?

          # In a place that several units share, what the resource notifies tells whose it is.
          placed = @places.owners(resource.containers)
          (placed & affected).empty? ? placed | affected : affected.uniq
        end

        # All services share a file of the firewall, so only the lines that change count.
        def of_rule_file(resource)
          removed, added = resource.changed_lines
          fragments = resource.fragments
          fragments = fragments.select { |one| added.any? { |line| one.declaration.include?(line) } } if [*removed, *added].any?
          found = of_catalog(resource, fragments) | of_firewall(resource)
          found.empty? && added.to_a.empty? ? of_last_run(resource.key) : found
        end

        def listing(resource)
          @listed ||= @units.to_h { |unit| [unit, unit.instances.select(&:declared).flat_map(&:manages).map { |ref| @catalog[ref] }] }
          @units.select { |unit| @listed[unit].any? { |one| one.equal?(resource) || one.generates?(resource) } }
        end

        def of_firewall(resource)
          ranges = resource.filtered_ports
          @units.select { |unit| ranges.any? { |range| unit.ports.any?(range) } }
        end

        def of_definition(resource)
          return [] unless definition?(resource)

          services = resource.checked_services
          # A check without a service applies to all.
          @units.select { |unit| unit.definitions.include?(resource.path) || services.include?(nil) || unit.among?(services) }
        end
      end
    end
  end
end
