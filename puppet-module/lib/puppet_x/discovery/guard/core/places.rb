# frozen_string_literal: true

module PuppetX
  module Discovery
    class Guard
      # Decides whose a container is: a class, a node or an instance of a defined type. The most specific claim wins, so that
      # services stay independent which share a profile or a module.
      #
      # @api private
      class Places
        # Modules that hold all of a site's classes. Each class at their top counts as a module.
        SITE_MODULES = /\A(?:profiles?|roles?|site)::[^:]+/.freeze

        # Names that stand for no single program.
        NO_NAMESPACE = /\A(?:|main|discovery|profiles?|roles?|site)\z/.freeze

        # Defined types that only start a program. The rest of their module has nothing to do with it.
        SERVICE_MANAGER = /\ASystemd::/.freeze

        # @!attribute own
        #   the containers that `manages` lists, and those from each declaration up to its class
        # @!attribute around
        #   the containers from each managed service up to its class
        # @!attribute namespaces
        #   the names below which all classes and defined types belong to the unit
        Claim = Struct.new(:unit, :own, :around, :namespaces)

        # The name of a class or of a defined type; empty for a node or a stage.
        def self.name_of(container)
          type, title = container.chop.split('[', 2)
          return '' if %w[Node Stage].include?(type)

          (type == 'Class' ? title : type).downcase
        end

        def self.below?(name, namespace)
          "#{name}::".start_with?("#{namespace}::")
        end

        def initialize(catalog, units)
          @claims = units.map { |unit| claim(catalog, unit) }
          @owners = {}
        end

        # @param containers those of a resource, the nearest first
        def owners(containers)
          @owners[containers] ||= begin
            claims = @claims.reject { |claim| beside?(claim, containers) }
            nearest = containers.lazy.map { |one| claims.select { |claim| (claim.own + claim.around).include?(one) } }.find(&:any?)
            named = containers.map { |container| by_namespace(claims, Places.name_of(container)) }.select(&:any?)
                              .reduce { |inner, outer| (inner & outer).empty? ? inner : inner & outer }
            narrowest(nearest.to_a, named.to_a).map(&:unit)
          end
        end

        private

        # One service's profile may declare a virtual host of another one, which then belongs to both.
        def narrowest(some, others)
          both = some & others
          both.empty? ? some | others : both
        end

        def by_namespace(claims, name)
          lengths = claims.group_by { |claim| claim.namespaces.select { |space| Places.below?(name, space) }.map(&:size).max }
          lengths.fetch(lengths.keys.compact.max || :none, [])
        end

        # Whether the resource is part of another instance of the defined type that declares the unit's service.
        def beside?(claim, containers)
          return false unless (containers & claim.own).empty?

          types = claim.around.reject { |container| class?(container) }.map { |container| Places.name_of(container) }
          (containers - claim.around).any? { |container| !class?(container) && types.include?(Places.name_of(container)) }
        end

        def claim(catalog, unit)
          declared = unit.instances.select(&:declared)
          declaring = declared.map { |one| up_to_class(one.containers) }.reject { |path| path.last.to_s.start_with?('Class[Discovery::') }
          own = declared.flat_map(&:manages) | declaring.flatten
          around = own.grep(/\AService\[/).flat_map { |ref| up_to_class(catalog[ref].containers) }
          modules = around.grep_v(SERVICE_MANAGER).map { |container| module_of(Places.name_of(container)) }
          Claim.new(unit, own, around, (modules | class_names(own + around)).grep_v(NO_NAMESPACE))
        end

        def module_of(name)
          name[SITE_MODULES] || name[/\A[^:]*/]
        end

        def class_names(containers)
          containers.select { |container| class?(container) }.map { |container| Places.name_of(container) }
        end

        def up_to_class(containers)
          containers.take((containers.index { |container| class?(container) } || -1) + 1)
        end

        def class?(container)
          container.start_with?('Class[', 'Node[')
        end
      end
    end
  end
end
