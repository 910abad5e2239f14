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

          # What a declaration keeps when it gets another title.
          def marks
            @marks ||= services.flat_map { |one| one.slice('name', 'port').map { |mark| [one['node'], *mark] } } +
                       checks.filter_map { |check| check['id'] }
          end
        end

        attr_reader :resource

        def initialize(resource)
          @resource = resource
        end

        def exists?
          !old_text.nil?
        end

        def changes?
          deferred? || new_text.b != old_text
        end

        def changes_check?(id)
          deferred? || [before, after].map { |content| content.checks.find { |check| check['id'] == id } }.uniq.size > 1
        end

        # Whether this file may take over a service or a check from one that is removed.
        def replaces?(removed)
          return !exists? || removed.before.services.empty? if deferred?

          ((after.marks - before.marks) & removed.before.marks).any? || (checked_by(after) & removed.checked).any?
        end

        # Whether the other file has a check of the service in this one.
        def needs?(other)
          before.services.any? { |service| other.checked.include?(service['id']) }
        end

        protected

        def before
          @before ||= Content.parse(old_text)
        end

        # The service of a file that has only a check; nil stands for the node.
        def checked
          before.services.empty? ? checked_by(before) : []
        end

        private

        def checked_by(content)
          content.checks.map { |check| check['service_id'] }
        end

        def after
          @after ||= Content.parse(new_text)
        end

        # Puppet computes such a content only when it reaches the file.
        def deferred?
          !new_text.is_a?(String)
        end

        def new_text
          resource.parameter(:content)&.actual_content
        end

        def old_text
          @old_text ||= File.binread(resource[:path]) if File.file?(resource[:path])
        rescue SystemCallError
          nil
        end
      end
    end
  end
end
