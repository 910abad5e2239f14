# frozen_string_literal: true

require 'puppet/transaction'
require_relative 'definitions/definition_file'
require_relative 'definitions/order'

module PuppetX
  module Discovery
    # Makes a run that fails halfway leave the last whole declaration of each service. The file of a service waits for
    # what its changed checks require, and a file is removed only after the files that replace it are written.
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

        removed, kept = files.map { |file| DefinitionFile.new(file) }.partition { |file| file.resource.deleting? }
        removed.select!(&:exists?)
        await_successors(removed, kept.select(&:changes?)) if removed.any?
      end

      # Why a file must stay as it is, although nothing has failed; else nil.
      #
      # @yield whether tags or a schedule leave a resource out
      def obstacle(file)
        if (check = @checks[file]&.find { |one| one.noop? || yield(one) })
          "this run leaves out its changed check #{File.basename(check[:path])}" unless file.noop?
        elsif (successor = @successors[file]&.find { |one| one.noop? || @transaction.resource_status(one).skipped })
          "it is replaced by #{File.basename(successor[:path])}, which this run has not changed" unless file.noop?
        end
      end

      private

      def await_checks(parts)
        file = DefinitionFile.new(@catalog.resource(:file, parts[:name]))
        return unless file.changes?

        changed = parts[:files].filter_map { |id, path| @catalog.resource(:file, path) if file.changes_check?(id) }
        changed.each { |check| @order.stand_in(file.resource, check) }
        @checks[file.resource] = changed
      end

      def await_successors(removed, written)
        removed.each do |file|
          successors = (written.select { |other| other.replaces?(file) } + removed.select { |other| other.needs?(file) }).map(&:resource)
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
