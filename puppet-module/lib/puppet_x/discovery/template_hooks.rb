# frozen_string_literal: true

require 'puppet/transaction'
require_relative 'run_metrics'

module PuppetX
  module Discovery
    # Concludes each `discovery_template_content` of a run: before the first service that depends on it, or else when
    # the run ends. A resource could not do this, because Puppet skips it after a failure.
    #
    # @api private
    module TemplateHooks
      def evaluate(&block)
        @discovery_consumers = {}.compare_by_identity
        @discovery_undone = []
        super
      ensure
        RunMetrics.complete_after(report) { @discovery_consumers.each_key { |template| discovery_conclude(template) } }
      end

      # A service keeps running as it is, because its new configuration may need the content that was undone.
      def skip?(resource)
        return true if super
        return false unless @discovery_undone&.include?(resource) && event_manager.enum_for(:queued_events, resource).any?

        resource.warning('Skipping its refresh because a template has failed')
        true
      end

      private

      def eval_resource(resource, *)
        @discovery_consumers&.each { |template, services| discovery_conclude(template) if services.include?(resource) }
        return super unless resource.type == :discovery_template_content

        # The helper reloads the consumer. A content that is undone must not restart it in every run.
        relationship_graph.adjacent(resource, direction: :out, type: :edges).each { |edge| edge.event = :NONE }
        resource.content.offline = @discovery_offline
        super.tap { discovery_await_consumers(resource) }
      end

      def discovery_await_consumers(template)
        @discovery_offline = template.content.offline
        dependents = template.content.installed? ? relationship_graph.dependents(template) : []
        services = dependents.select { |other| other.type == :service && !other.tagged?('discovery::daemon') }
        return discovery_conclude(template) if services.empty? && !template.content.provisional?

        @discovery_consumers[template] = services
      end

      def discovery_conclude(template)
        why = template.content.conclude
        return unless why

        template.err("#{why}; the check of the service discovery-templates has the details")
        resource_status(template).fail_with_event(why)
        @discovery_undone += @discovery_consumers.fetch(template, [])
        @discovery_guard&.after(template)
      end
    end
  end
end

Puppet::Transaction.prepend(PuppetX::Discovery::TemplateHooks)
