# frozen_string_literal: true

require 'puppet/transaction'
require_relative 'definitions/definition_file'
require_relative 'definitions/order'

module PuppetX
  module Discovery
    # Makes a run that fails halfway leave the last whole declaration of each service. The file of a service waits for
    # what its changed checks require, and a service or check leaves its file only after its successor is written.
    #
    # The catalog cannot have these relationships: a purged file is not in it, and a manifest may order a check and its
    # service either way.
    #
    # @api private
    class Definitions
      # The files that declare services or checks.
      NAME = /\A(?:service|check|external)_.*\.json\z/.freeze

      def initialize(transaction, directory)
        @transaction = transaction
        @catalog = transaction.catalog
        @directory = @catalog.resource(:file, directory)
        @order = Order.new(transaction.relationship_graph)
        @declared = files
        @checks, @successors = Array.new(2) { {}.compare_by_identity }
        @catalog.resources.each { |resource| await_checks(resource) if resource.type == :discovery_service_checks }
      end

      # The resources of the purge exist only when their directory is due.
      def before(resource)
        return unless resource.equal?(@directory)

        await_successors(files.map { |file| DefinitionFile.new(file) }.select(&:changes?))
      end

      # Why a file must stay as it is, although nothing has failed; else nil.
      #
      # @yield whether tags or a schedule leave a resource out
      def obstacle(file)
        return if !(@checks.key?(file) || @successors.key?(file)) || file.noop?

        id, = @checks[file]&.find { |_, one| one.noop? || yield(one) }
        return "this run leaves out its changed check '#{id}'" if id

        successor = @successors[file]&.find { |one| one.noop? || @transaction.resource_status(one).skipped }
        "what it declares may move to #{File.basename(successor[:path])}, which this run has not changed" if successor
      end

      private

      def await_checks(parts)
        file = DefinitionFile.new(@catalog.resource(:file, parts[:name]))
        return unless file.changes?

        changed = parts[:files].select { |id, _| file.changes_check?(id) }.transform_values { |path| @catalog.resource(:file, path) }
        changed.each_value { |check| @order.stand_in(file.resource, check) }
        @checks[file.resource] = changed
      end

      def await_successors(changing)
        changing.select(&:may_wait?).each do |file|
          successors = changing.select { |other| !other.equal?(file) && file.waits_for?(other) }.map(&:resource)
          # All definitions and the agent's service come after the purge, and need not wait for it.
          @order.release(file.resource) if successors.any? && !@declared.include?(file.resource)
          successors.each { |successor| @order.follow(file.resource, successor) }
          @successors[file.resource] = successors
        end
        @transaction.relationship_graph.clear_blockers
      end

      def files
        prefix = "#{@directory[:path]}/"
        @catalog.resources.select { |one| one.type == :file && one[:path].start_with?(prefix) && NAME.match?(File.basename(one[:path]).b) }
      end

      # The places where a Puppet run calls it.
      module Hooks
        # The graph can be built now, and nothing has used it yet.
        def perform_pre_run_checks
          super
          directory = catalog.resources.find { |resource| resource.type == :discovery_definitions }
          @discovery_definitions = directory && Definitions.new(self, directory[:name])
        end

        def skip?(resource)
          return true if super

          why = @discovery_definitions&.obstacle(resource) { |one| skip_tags?(one) || missing_tags?(one) || !scheduled?(one) }
          resource.notice("Skipping because #{why}") if why
          !why.nil?
        end

        private

        def eval_resource(resource, *)
          @discovery_definitions&.before(resource)
          super
        end
      end
    end
  end
end

Puppet::Transaction.prepend(PuppetX::Discovery::Definitions::Hooks)
