# frozen_string_literal: true

require 'digest'
require 'json'
require_relative 'firewall'

module PuppetX
  module Discovery
    class Guard
      # A resource of Puppet, as the core sees it. Each fact is found when it is first needed.
      #
      # @api private
      class Resource
        # Titles of other types, such as Exec, may contain secrets.
        NAMED_TYPES = %i[file package service].freeze

        # Types that only pass a refresh on.
        RELAYS = %i[whit anchor].freeze

        attr_reader :puppet, :type, :path

        def initialize(catalog, resource)
          @catalog = catalog
          @puppet = resource
          @type = resource.class.name
          @path = resource[:path] if %i[file concat_file].include?(@type)
        end

        def ref
          @ref ||= puppet.ref
        end

        # The same for a declared resource and for its purge.
        def key
          return ref if type == :exec

          @key ||= (path ? "file[#{path}]" : "#{type}[#{puppet.name}]").dup.force_encoding('UTF-8').scrub
        end

        # The resource as notifications may name it.
        def label
          return ref if NAMED_TYPES.include?(type)

          "#{type.capitalize} in #{puppet.pathbuilder.grep(/\A[A-Z][\w:]*\z/).last || 'the node'}"
        end

        # What the catalog says about the resource, apart from its relationships.
        def text
          values = puppet.parameters.reject { |_, param| param.metaparam? }.map do |name, param|
            value = param.respond_to?(:actual_content) && param.actual_content
            [name, value || (param.is_a?(Puppet::Property) ? param.should : param.value)].join('=').b
          end
          [ref.b, *values.sort].join("\n")
        end

        def digest
          Digest::SHA256.hexdigest(text)
        end

        # Whether the text has this number, and not as a part of an address or a version.
        def mentions?(port)
          text.match?(/(?<![[:alnum:].])#{port}(?![[:alnum:]]|\.\d)/)
        end

        def tags
          @tags ||= puppet.tags.to_a
        end

        # Those of its parameter `tag`.
        def own_tags
          [puppet[:tag]].flatten.compact.map { |tag| tag.to_s.downcase }
        end

        # Their references, the nearest first.
        def containers
          @containers ||= puppet.catalog.adjacent(puppet, direction: :in).map { |parent| @catalog.view(parent) }
                                .flat_map { |parent| [parent.ref, *parent.containers] }.uniq
        end

        def dependents
          graph.direct_dependents_of(puppet).map { |other| @catalog.view(other) }
        end

        # The resources that Puppet refreshes when this one changes.
        def targets
          @targets ||= begin
            edges = graph.adjacent(puppet, direction: :out, type: :edges)
                         .select { |edge| edge.callback == :refresh && edge.match?(:changed) }
            found = edges.map { |edge| @catalog.view(edge.target) }.flat_map { |target| target.relay? ? target.targets : [target] }
            found.uniq.select { |target| target.puppet.respond_to?(:refresh) }
          end
        end

        def fragments
          concat = path && @catalog.concat(path)
          concat.respond_to?(:fragments) ? concat.fragments.map { |fragment| @catalog.view(fragment) } : []
        end

        # Whether the other one is a file of this recursive directory, or is removed by this purge.
        def generates?(other)
          return other.purged? && puppet[:name] == other.type.to_s if type == :resources

          type == :file && puppet.recurse? && other.path&.start_with?("#{path}/")
        end

        def purged?
          @catalog.generated?(puppet) && puppet.deleting?
        end

        def relay?
          RELAYS.include?(type)
        end

        def ends_stage?
          type == :whit && puppet.name.start_with?('completed_Stage[')
        end

        def refresh_only?
          type == :exec && puppet[:refreshonly].to_s == 'true'
        end

        def firewall?
          Firewall.part?(self)
        end

        def rule_file?
          path && firewall?
        end

        def filtered_ports
          Firewall.ports(self)
        end

        # The lines that the catalog removes from a file, and those that it adds, without comments. Nil if they are
        # unknown, or if something else changes, such as their order.
        def changed_lines
          old, new = [File.exist?(path) ? File.binread(path) : '', wanted_content].map do |text|
            text.b.lines.map(&:strip).grep_v(/\A(#|\z)/)
          end
          [old - new, new - old] if old == new || old.sort != new.sort
        rescue StandardError
          nil
        end

        # The content of a file as JSON, on the disk and in the catalog; nil for what is missing or not an object.
        def documents
          [Resource.document { File.read(path) }, Resource.document { puppet.parameter(:content).actual_content }]
        end

        def self.document
          JSON.parse(yield).then { |found| found if found.is_a?(Hash) }
        rescue StandardError
          # The module has not written this file, or its content is deferred.
          nil
        end

        # The service of a check before and after the change.
        def checked_services
          documents.compact.map { |document| document['check'] }.grep(Hash).map { |check| check['service_id'] }
        end

        # The port in the definition of an instance, before and after the change.
        def service_ports
          documents.map { |document| Resource.port(document) }
        end

        def self.port(document)
          service = document && document['service']
          service['port'] if service.is_a?(Hash) && service['port'].is_a?(Integer)
        end

        def scheduled?
          @catalog.transaction.resource_harness.scheduled?(puppet)
        end

        def noop?
          puppet.noop?
        end

        def declared_noop?
          !@held && noop?
        end

        # Puts the resource into noop for the rest of the run.
        def hold
          @held = puppet.noop = true
        end

        def held?
          @held
        end

        # Whether the catalog wants the service stopped.
        def stopped?
          puppet.should(:ensure) == :stopped
        end

        def down?
          puppet.provider.status != :running
        rescue StandardError
          # The provider needs a package that is not installed yet.
          false
        end

        # Whether this is a service that an earlier run has seen, and that should run but does not.
        def crashed?
          type == :service && puppet.should(:ensure) == :running && Puppet::Util::Storage.cache(puppet)[:checked] && down?
        end

        def runs_again?
          puppet.check_all_attributes
        rescue StandardError
          false
        end

        private

        def wanted_content
          return '' if puppet.deleting?
          return @catalog.concat(path).should_content if @catalog.concat(path)

          puppet.parameter(:content)&.actual_content || File.binread(puppet[:source].first.sub(%r{\Afile:/*}, '/'))
        end

        def graph
          @catalog.transaction.relationship_graph
        end
      end
    end
  end
end
