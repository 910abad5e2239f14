# frozen_string_literal: true

require 'digest'
require 'json'
require 'zlib'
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

        # A path, a name or a number.
        WORD = %r{(?:/[\w.@-]+)+|[\w.@-]{2,}}n.freeze

        # What a link or a configuration file may mean as a path from its own directory.
        RELATIVE = %r{(?<![\w.@/-])[\w.@-][\w.@/-]*}n.freeze

        # How Puppet starts a service, and finds out whether it runs.
        SERVICE_COMMANDS = %w[start binary status pattern].freeze

        # The words of each resource are stored. A larger file is data rather than configuration.
        MOST_WORDS = 2000

        # Stands for a value that Puppet computes only when it reaches the resource.
        DEFERRED = "\0deferred"

        RELOAD = /(?<!daemon-)reload|graceful|HUP|USR[12]/.freeze

        attr_reader :puppet, :type, :path

        def initialize(catalog, resource)
          @catalog = catalog
          @puppet = resource
          @type = resource.class.name
          @path = resource[:path] if %i[file concat_file].include?(@type)
          @checked = Puppet::Util::Storage.cache(resource)[:checked] if @type == :service || resource[:schedule]
        end

        def ref
          @ref ||= puppet.ref
        end

        # The same for a declared resource and for its purge.
        def key
          return ref.scrub if type == :exec

          @key ||= (path ? "file[#{path}]" : "#{type}[#{puppet.name}]").dup.force_encoding('UTF-8').scrub
        end

        # The resource as notifications may name it.
        def label
          return ref if NAMED_TYPES.include?(type)

          "#{type.capitalize} in #{puppet.pathbuilder.grep(/\A[A-Z][\w:]*\z/).last || 'the node'}"
        end

        # The values that the catalog gives the resource, without its relationships.
        def declaration
          parameters.values.join("\n").b
        end

        def digest
          @digest ||= digest_of(parameters)
        end

        # The {#digest} of an exec as version 0.6.0 has stored it.
        def digest_without_command
          digest_of(parameters.reject { |name, _| name == :command })
        end

        # Checksums of the words in its values, and of the declared paths that they lead through; none if it is to be absent
        # or stopped.
        def words
          return [] if puppet.deleting? || stopped?

          values = parameters.reject { |name, _| name == :mode || (name == :ensure && type != :package) }.values.join("\n").b
          own = "#{puppet.name.to_s.b}\n#{values}".b.scan(WORD).uniq.first(MOST_WORDS)
          directories = (own + relative_paths(values)).flat_map { |word| @catalog.directories_of(word) }
          (own | directories).map { |word| Zlib.crc32(word) } | fragments.flat_map(&:words)
        end

        def path_word
          Zlib.crc32(path.b)
        end

        # Whether what it wants can change without its declaration, as with a `source` or `ensure => latest`.
        def open_ended?
          return origin.nil? || origin.open_ended? if @catalog.generated?(puppet)

          %i[package discovery_template_content].include?(type) || parameters[:ensure] == 'latest' || declaration.include?(DEFERRED) ||
            (!Firewall::RULE_TYPES.match?(type) && parameters.key?(:source)) || fragments.any?(&:open_ended?)
        end

        # Whether it can change the machine; a fragment or a schedule cannot.
        def acts?
          (path || puppet.properties.any?) && !declared_noop?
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
          return origin.targets if origin&.type == :concat_file

          @targets ||= begin
            edges = graph.adjacent(puppet, direction: :out, type: :edges)
                         .select { |edge| edge.callback == :refresh && edge.match?(:changed) }
            found = edges.map { |edge| @catalog.view(edge.target) }.flat_map { |target| target.relay? ? target.targets : [target] }
            found.uniq.select { |target| target.puppet.respond_to?(:refresh) }
          end
        end

        # Its targets, their targets, and so on.
        def refreshed
          found = targets.dup
          found.each { |target| found.concat(target.targets - found) }
        end

        def fragments
          concat = path && @catalog.concat(path)&.puppet
          concat.respond_to?(:fragments) ? concat.fragments.map { |fragment| @catalog.view(fragment) } : []
        end

        # The declared resource that has generated this one, if that is known.
        def origin
          return unless @catalog.generated?(puppet)

          @origin ||= @catalog.concat(path) ||
                      @catalog.generators.select { |one| one.generates?(self) }.max_by { |one| one.puppet.name.size }
        end

        def generator?
          %i[resources tidy].include?(type) || (type == :file && puppet.recurse?)
        end

        # Whether the other one is a file of this recursive directory, or is removed by this purge.
        def generates?(other)
          return other.purged? && puppet[:name] == other.type.to_s if type == :resources

          generator? && other.path&.start_with?("#{puppet[:path]}/")
        end

        def purges_early?
          puppet.is_a?(Firewall::LatePurge)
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

        # Whether its refresh restarts or reloads a program. For an exec, only its command tells.
        def restarts?
          type != :exec || Regexp.union(RELOAD, 'restart').match?(parameters.values_at(:refresh, :command).join(' '))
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

        # Both, as {#words}, if they differ.
        def moved_ports
          ports = service_ports.compact.uniq
          ports.size < 2 ? [] : ports.map { |port| Zlib.crc32(port.to_s) }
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

        # Puppet notes when it has examined a resource. A held one has not used up the period of its schedule.
        def forget_examination
          Puppet::Util::Storage.cache(puppet)[:checked] = @checked if type == :service || puppet[:schedule]
        end

        def held?
          @held
        end

        # Whether the catalog wants the service stopped.
        def stopped?
          type == :service && puppet.should(:ensure) == :stopped
        end

        def down?
          puppet.provider.status != :running
        rescue StandardError
          # The provider needs a package that is not installed yet.
          false
        end

        # Those of a service, unless `discovery::tag_secret_commands` has found one that is Sensitive or Deferred.
        def commands
          return unless type == :service && !puppet.tagged?('discovery_secret_command')

          given = SERVICE_COMMANDS.filter_map { |name| puppet.parameter(name.to_sym) }
          given.to_h { |one| [one.name.to_s, one.value] } if given.all? { |one| one.value.is_a?(String) }
        end

        def commands=(earlier)
          SERVICE_COMMANDS.each { |name| earlier[name] ? puppet[name] = earlier[name] : puppet.parameters.delete(name.to_sym) }
        end

        # Whether this is a service that should run, and that an earlier run has seen.
        def kept_running?
          type == :service && puppet.should(:ensure) == :running && @checked
        end

        private

        def parameters
          @parameters ||= puppet.original_parameters.reject { |name, _| puppet.class.metaparam?(name) }
                                .merge(namevar).transform_values { |value| text(value) }
        end

        # Puppet removes a single namevar from `original_parameters`, and leaves the parts of a composite one. Usually {#key}
        # has its value. It has the title instead for an exec, and for a type that overrides `name`, as the Resource API does.
        def namevar
          name = puppet.name_var
          name && (type == :exec || puppet[name] != puppet.name) ? { name => puppet[name] } : {}
        end

        def digest_of(values)
          Digest::SHA256.hexdigest([*values.sort.flatten, *fragments.map(&:digest).sort].join("\0"))[0, 16]
        end

        # With `/.` at the end, so that each counts among its own directories.
        def relative_paths(values)
          return [] unless path

          values.scan(RELATIVE).uniq.first(MOST_WORDS).map { |word| "#{File.expand_path(word, File.dirname(path).b)}/.".b }
        end

        def text(value)
          case value
          when Array, Hash then value.to_a.map { |one| text(one) }.join(' ')
          when Puppet::Pops::Types::PSensitiveType::Sensitive then text(value.unwrap)
          else value.class.name.to_s.end_with?('::DeferredValue') ? DEFERRED : value.to_s.b
          end
        end

        # Concat must not be asked for its content early: it remembers an empty one if a source is still missing.
        def wanted_content
          return '' if puppet.deleting?
          return fragments.map { |fragment| text(fragment.puppet.original_parameters.fetch(:content)) }.join("\n") if type == :concat_file

          puppet.parameter(:content)&.actual_content || File.binread(puppet[:source].first.sub(%r{\Afile:/*}, '/'))
        end

        def graph
          @catalog.transaction.relationship_graph
        end
      end
    end
  end
end
