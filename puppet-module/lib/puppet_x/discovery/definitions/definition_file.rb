# frozen_string_literal: true

# After Puppet has loaded a plugin, even a needless require makes Ruby 3.1 resolve the paths of all loaded files.
require 'json' unless defined?(JSON.parse)

module PuppetX
  module Discovery
    class Definitions
      # What a file declares on the disk, and what it will declare after the run.
      #
      # @api private
      class DefinitionFile
        # The services and the checks of one version; each check has its `service_id`.
        Content = Struct.new(:services, :checks) do
          def self.parse(text)
            document = JSON.parse(text)
            services = [document['service'], *document['external_services']].grep(Hash)
            inner = services.flat_map { |one| one.fetch('checks', []).map { |check| check.merge('service_id' => one['id']) } }
            new(services, inner + [document['check'], *document['checks']].grep(Hash))
          rescue StandardError
            # The file is missing, or the module has not written it.
            new([], [])
          end

          # What a service keeps when it gets another title.
          def marks
            @marks ||= services.flat_map { |one| one.slice('name', 'port').map { |mark| [one['node'], *mark] } }
          end

          # The id of each check, with that of its service; a check of the node has nil there.
          def places
            @places ||= checks.map { |check| [check['id'] || check, check['service_id']] }
          end
        end

        attr_reader :resource

        def initialize(resource)
          @resource = resource
        end

        def changes?
          resource.deleting? ? !old_text.nil? : deferred? || new_text.b != old_text
        end

        def changes_check?(id)
          deferred? || [before, after].map { |content| content.checks.find { |check| check['id'] == id } }.uniq.size > 1
        end

        # Whether the change removes a service or a check, or rewrites a check that is not in the file of its service.
        def may_wait?
          loses? || (before.services.empty? && before.checks.any?)
        end

        # Whether a service could be lost, or lack a check, if this file changed and the other one did not.
        def waits_for?(other)
          return (before.places.map(&:last) & other.added.map(&:last)).any? unless loses?
          return other.services.intersection(separately_checked).any? if other.resource.deleting?
          return other.old_text.nil? || !service_removed? if other.deferred?
          return (other.new_marks & before.marks).any? || (other.gained.map(&:first) & lost.map(&:first)).any? if service_removed?

          other.services.intersection(separately_checked).any? || lost.product(other.gained).any? { |old, new| replaces?(new, old) }
        end

        protected

        # Their ids.
        def services
          (before.services + after.services).map { |service| service['id'] }
        end

        def new_marks
          after.marks - before.marks
        end

        def gained
          @gained ||= after.places - before.places
        end

        # The checks of a new file.
        def added
          old_text || deferred? ? [] : gained
        end

        # Puppet computes such a content only when it reaches the file.
        def deferred?
          !resource.deleting? && !new_text.is_a?(String)
        end

        def old_text
          @old_text ||= File.binread(resource[:path]) if File.file?(resource[:path])
        rescue SystemCallError
          nil
        end

        private

        def loses?
          resource.deleting? || lost.any?
        end

        def lost
          @lost ||= deferred? ? [] : before.places - after.places
        end

        # Two checks have the same id, or apply to the same service.
        def replaces?((id, service), (old_id, old_service))
          id == old_id || service == old_service || service.nil? || old_service.nil?
        end

        def service_removed?
          resource.deleting? && before.services.any?
        end

        # The services of other files that lose a check of this one.
        def separately_checked
          before.services.empty? ? lost.map(&:last) : []
        end

        def before
          @before ||= Content.parse(old_text)
        end

        def after
          @after ||= Content.parse(new_text)
        end

        def new_text
          resource.parameter(:content)&.actual_content unless resource.deleting?
        end
      end
    end
  end
end
