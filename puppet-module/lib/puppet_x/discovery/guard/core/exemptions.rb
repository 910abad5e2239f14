# frozen_string_literal: true

require_relative 'places'

module PuppetX
  module Discovery
    class Guard
      # Decides which resources the tag `discovery_unguarded` exempts.
      #
      # Puppet passes the tags of a class on to each class that it is the first to include. That depends on the order of the
      # code, so such a class is exempt only if the tagged one contains it, or has it in its namespace.
      #
      # @api private
      class Exemptions
        TAG = 'discovery_unguarded'

        def initialize(catalog)
          @catalog = catalog
        end

        def include?(resource)
          return false unless resource.tags.include?(TAG)

          containers = resource.containers.map { |ref| @catalog[ref] }
          return true if [resource, *containers].any? { |one| one.own_tags.include?(TAG) }

          classes = containers.select { |one| tagged_class?(one) }.map { |one| Places.name_of(one.ref) }
          classes.empty? || classes.any? { |name| origins.any? { |origin| Places.below?(name, origin) } }
        end

        private

        # The names of the classes that have not inherited the tag. An heir has all the tags of the class that included it.
        def origins
          @origins ||= begin
            tagged = @catalog.containers.select { |one| one.tags.include?(TAG) }
            first = tagged.reject { |one| tagged.any? { |other| other.tags.size < one.tags.size && (other.tags - one.tags).empty? } }
            first.map { |one| Places.name_of(one.ref) }
          end
        end

        def tagged_class?(container)
          container.ref.start_with?('Class[') && container.tags.include?(TAG)
        end
      end
    end
  end
end
