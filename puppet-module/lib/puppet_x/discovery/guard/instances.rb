# frozen_string_literal: true

require_relative 'core/instance'
require_relative 'core/scope'
require_relative 'resource'

module PuppetX
  module Discovery
    class Guard
      # Reads the instances of a run from its catalog, from the state of the last run and from their definition files.
      #
      # @api private
      class Instances
        def initialize(catalog)
          @catalog = catalog
        end

        # @param stored {State#instances}
        def read(stored)
          declared = of_type(:discovery_rolling_restart).map { |resource| from_catalog(resource) }
          gone = stored.reject { |id, _| declared.any? { |instance| instance.id == id } }
          all = declared + gone.map { |id, old| from_state(id, old) }
          # A program that has left the catalog may be gone, with its command.
          all.select(&:ensure).each { |instance| instance.earlier_validate = stored.dig(instance.id, 'validate') }
          all
        end

        # The resource under which Puppet reports on a unit.
        def resource_of(unit)
          restarts = of_type(:discovery_rolling_restart)
          restarts.find { |resource| unit.ids.include?(resource[:service_id]) } || agent
        end

        private

        def of_type(type)
          @catalog.declared.select { |resource| resource.type == type }.map(&:puppet)
        end

        # A resource that tells how to reach the agent.
        def agent
          (of_type(:discovery_guard) + of_type(:discovery_rolling_restart)).first
        end

        def from_catalog(resource)
          instance(resource[:service_id], resource[:definition], resource[:command],
                   declared: true, manages: with_services(resource.managed.map(&:ref)), containers: @catalog.view(resource).containers,
                   place: resource.pathbuilder[0..-3].join('/'), whole_run: resource.whole_run?, options: Array(resource[:options]),
                   validate: resource.validation, restart_first: resource.restart_first?)
        end

        # A service in a managed class or defined type counts as managed itself.
        def with_services(refs)
          classes = refs.grep(/\AClass\[/).map { |ref| Places.name_of(ref) }
          scope = Scope.new(@catalog, [])
          services = @catalog.declared.select { |one| one.type == :service && !scope.exempt?(one) && !scope.agent?(one) }
          refs | services.select do |service|
            service.containers.any? { |ref| refs.include?(ref) || classes.any? { |name| Places.below?(Places.name_of(ref), name) } }
          end.map(&:ref)
        end

        def from_state(id, old)
          instance(id, old['definition'], agent[:command],
                   manages: old['manages'], place: old['class'], options: old['options'] || Array(agent[:options]))
        end

        def instance(id, definition, command, **more)
          file = @catalog["File[#{definition}]"]
          old, new = file ? file.service_ports : [Resource.port(Resource.document { File.read(definition) })]
          Instance.new(id: id, definition: definition, registered: File.exist?(definition), command: (command if File.executable?(command)),
                       ensure: file && (file.puppet.deleting? ? :absent : :present), old_port: old, port: new, **more)
        end
      end
    end
  end
end
