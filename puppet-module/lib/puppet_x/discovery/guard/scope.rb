# frozen_string_literal: true

require 'json'

module PuppetX
  module Discovery
    class Guard
      # Decides which units guard a resource. It is asked only about resources that change or that a purge covers, so a
      # run without changes hardly pays for it.
      #
      # @api private
      class Scope
        EXEMPT_TAG = 'discovery_unguarded'

        # Types that only pass a refresh on.
        RELAYS = %i[whit anchor].freeze

        # Puppet must be able to repair the agent without a turn, which needs the agent.
        AGENT = /\Adiscovery::(?:install|repository|config|daemon|removal|certificates_removal)\z/.freeze

        # Modules that hold all of a site's classes. Each class at their top counts as a module.
        SITE_MODULES = /\A(?:profiles?|roles?|site)::[^:]+/.freeze

        # @param purgeable the result of {#purgeable} in the last run
        def initialize(transaction, units, purgeable)
          @purgeable = purgeable
          @transaction = transaction
          @catalog = transaction.catalog
          @units = units
          @owners = {}.compare_by_identity
          @ancestors = {}.compare_by_identity
          @targets = {}.compare_by_identity
          @roots = {}.compare_by_identity
        end

        # The units that guard the resource: by its place in the catalog, or because it notifies one of theirs.
        def owners(resource)
          @owners[resource] ||= if resource.tagged?(EXEMPT_TAG)
                                  []
                                elsif agent?(resource)
                                  of_definition(resource) | @units.select { |unit| unit.managed.include?(resource) }
                                else
                                  of_definition(resource) | @units.select { |unit| contains?(unit, resource) } |
                                    (targets(resource) + fragments(resource)).flat_map { |other| owners(other) } | of_removal(resource)
                                end
        end

        # The ids of the instances that guard a resource which a purge would remove, by its reference. The purge may belong to
        # any class, and the catalog of that run no longer tells whose resource it was.
        def purgeable
          resources = @catalog.resources
          purges = resources.select { |resource| purges?(resource) }
          found = purges.empty? ? [] : resources.select { |resource| purges.any? { |purge| covers?(purge, resource) } }
          found.to_h { |resource| [key(resource), owners(resource).flat_map(&:ids)] }.reject { |_, ids| ids.empty? }
        end

        # The resources that Puppet refreshes when this one changes.
        def targets(resource)
          edges = @transaction.relationship_graph.adjacent(resource, direction: :out, type: :edges)
          edges.select { |edge| edge.callback == :refresh && edge.match?(:changed) }.map(&:target).flat_map do |target|
            next @targets[target] ||= targets(target) if relay?(target)

            target.respond_to?(:refresh) ? [target] : []
          end.uniq
        end

        def relay?(resource)
          RELAYS.include?(resource.type)
        end

        def agent?(resource)
          ancestors(resource).any? { |container| AGENT.match?(name_of(container)) }
        end

        # Whether the resource is the file of a guarded instance, or of a check that affects one.
        def definition?(resource)
          !of_definition(resource).empty?
        end

        # Whether a purge that is not guarded removes the resource. Only a declared resource has a line.
        def purged_by_others?(resource)
          resource.deleting? && (definition?(resource) || (resource.line.nil? && !of_removal(resource).empty?))
        end

        private

        def purges?(resource)
          return resource.purge? if resource.type == :resources

          # What a unit guards as a whole needs no record, and the definitions have their own.
          resource.type == :file && resource.purge? && resource.recurse? && !agent?(resource) && owners(resource).size < @units.size
        end

        def covers?(purge, resource)
          return purge[:name] == resource.type.to_s if purge.type == :resources

          resource.type == :file && resource[:path].start_with?("#{purge[:path]}/")
        end

        def key(resource)
          "#{resource.type}[#{resource.type == :file ? resource[:path] : resource.name}]"
        end

        def of_removal(resource)
          ids = (resource.deleting? && @purgeable[key(resource)]) || []
          @units.reject { |unit| (unit.ids & ids).empty? }
        end

        # The parts of a file of puppetlabs-concat.
        def fragments(resource)
          @concats ||= @catalog.resources.select { |each| each.type == :concat_file }.to_h { |each| [each[:path], each] }
          concat = resource.type == :file && @concats[resource[:path]]
          concat.respond_to?(:fragments) ? concat.fragments : []
        end

        def of_definition(resource)
          return [] unless resource.type == :file

          path = resource[:path]
          near = @units.select { |unit| File.dirname(unit.definitions.first) == File.dirname(path) }
          return near.select { |unit| unit.definitions.include?(path) } unless near.any? && File.basename(path).start_with?('check_')

          services = services_of_check(resource)
          # A check without a service applies to all.
          near.select { |unit| services.include?(nil) || !(services & unit.ids).empty? }
        end

        # The service of the check before and after the change.
        def services_of_check(resource)
          old = File.file?(resource[:path]) ? File.read(resource[:path]) : nil
          [old, resource.parameter(:content)&.actual_content].compact.flat_map do |text|
            [JSON.parse(text).fetch('check')['service_id']]
          rescue StandardError
            # The module has not written this file.
            []
          end
        end

        def contains?(unit, resource)
          return true if unit.instances.any?(&:whole_run?)

          containers, namespaces = @roots[unit] ||= roots(unit)
          above = ancestors(resource)
          containers.any? { |root| root.equal?(resource) || above.include?(root) || generated_by?(root, resource) } ||
            above.any? { |container| namespaces.any? { |space| "#{name_of(container)}::".start_with?("#{space}::") } }
        end

        # The resources and containers of a unit, and the names below which all classes and defined types belong to it.
        def roots(unit)
          declaring = unit.instances.map { |instance| class_of(instance) }.reject { |own| name_of(own).start_with?('discovery::') }
          around = unit.services.flat_map { |service| [@catalog.container_of(service), class_of(service)] }
          classes = unit.managed.select { |resource| resource.ref.start_with?('Class[') }
          modules = around.map { |container| name_of(container) }.map { |name| name[SITE_MODULES] || name[/\A[^:]*/] }
          [unit.managed + declaring + around, (modules + classes.map { |one| name_of(one) }).uniq - ['', 'main', 'discovery']]
        end

        # The files of a recursive directory, and the resources that a purge removes.
        def generated_by?(root, resource)
          (root.type == :resources ? resource.purging? : root.type == :file && root.recurse?) && covers?(root, resource)
        end

        def class_of(resource)
          ancestors(resource).find { |container| container.ref.start_with?('Class[', 'Node[') }
        end

        # The nearest container comes first.
        def ancestors(resource)
          @ancestors[resource] ||= @catalog.adjacent(resource, direction: :in).flat_map { |parent| [parent, *ancestors(parent)] }.uniq
        end

        # The name of a class or of a defined type; empty for a node or a stage.
        def name_of(container)
          type, title = container.ref.match(/\A(.*?)\[(.*)\]\z/m).captures
          return '' if %w[Node Stage].include?(type)

          (type == 'Class' ? title : type).downcase
        end
      end
    end
  end
end
