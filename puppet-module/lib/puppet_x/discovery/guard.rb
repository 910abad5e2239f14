# frozen_string_literal: true

require_relative 'guard/catalog'
require_relative 'guard/core/run'
require_relative 'guard/instances'
require_relative 'guard/run_end'
require_relative 'guard/state_file'
require_relative 'guard/unit_turn'
require_relative 'run_metrics'

module PuppetX
  module Discovery
    # Lets the guarded resources of one Puppet run change only in this machine's turn. {Hooks} calls it, {Run} decides, and
    # this class carries the decisions out.
    #
    # @api private
    class Guard
      # In seconds.
      UNKNOWN_AGE = 365 * 86_400

      # Types whose state no other machine changes, and whose second look would repeat a diff or a process.
      LOCAL_TYPES = %i[file service package augeas discovery_template_content].freeze

      def initialize(transaction, file)
        @transaction = transaction
        @file = file
        @catalog = Catalog.new(transaction)
        @instances = Instances.new(@catalog)
        instances = @instances.read(file.state.instances).each { |instance| file.import_markers(instance) }
        @run = Run.new(@catalog, instances, file.state, busy: file.busy?)
        time = requested_at
        @turns = @run.units.to_h { |unit| [unit, UnitTurn.new(unit, @run, time)] }
        @warned = []
        @catalog.declared.each { |resource| Firewall.defer_purges(resource.puppet) }
        warn_of_exemptions
      end

      # Repeats a refresh that an earlier run has left undone.
      def before(resource)
        @applied = false
        @checked = Puppet::Util::Storage.cache(resource)[:checked] if resource[:schedule]
        return unless resource.respond_to?(:refresh) && @run.refresh_due?(@catalog.view(resource))

        event = resource.event(name: :refresh_due, status: 'success')
        @transaction.event_manager.queue_events_for_resource(resource, resource, :refresh, [event])
      end

      # Whether the resource depends on a held change.
      def skip?(resource)
        notified = false
        @transaction.event_manager.queued_events(resource) { |_, events| notified ||= events.any? { |event| event.status != 'noop' } }
        return false unless @run.skip?(@catalog.view(resource), notified)

        resource.notice('Skipping because it depends on a held change')
        @file.save if notified
        true
      end

      # Returns whether a property may change now; otherwise its resource is in noop from here on. Throws
      # `:discovery_waited` if the resource must be examined again, because its conditions may have changed during the wait.
      def change?(param)
        resource = @catalog.view(param.resource)
        starts = resource.type == :service && %i[running true false].include?(param.should)
        while (decision = @run.change(resource, starts: starts)).is_a?(Run::Ask)
          throw :discovery_waited if ask(decision) && !@applied && !LOCAL_TYPES.include?(resource.type)
        end
        @applied = carry_out(decision, resource, param)
      end

      # Puts a resource into noop if it may not be refreshed now.
      def refresh(puppet_resource)
        resource = @catalog.view(puppet_resource)
        return if resource.relay? || resource.declared_noop?

        while (decision = @run.refresh(resource)).is_a?(Run::Ask)
          ask(decision)
        end
        carry_out(decision, resource, nil)
      end

      def after(puppet_resource)
        resource = @catalog.view(puppet_resource)
        status = @transaction.resource_status(puppet_resource)
        # A held resource has not used up the period of its schedule.
        Puppet::Util::Storage.cache(puppet_resource)[:checked] = @checked if resource.held? && puppet_resource[:schedule]
        return if status.skipped || resource.noop?

        if status.failed || status.failed_to_restart
          @run.failed(resource, status.changed || status.failed_to_restart || half_installed?(puppet_resource, status))
        elsif @run.settled(resource, executed: status.events.any? { |event| event.property == 'returns' })
          @file.save
        end
      end

      def finish
        list if Puppet[:noop] && Puppet::Util::Log.sendlevel?(:debug)
        RunEnd.new(@run, @turns, @instances, @file).call unless @file.busy? || (Puppet[:noop] && @run.units.none?(&:grant))
      end

      def close
        @turns.each_value(&:close)
      end

      private

      # Returns whether the agent has agreed.
      def ask(question)
        refusal = @turns[question.unit].ask(question)
        @run.answer(question, refusal)
        @file.save
        refusal.nil?
      end

      def carry_out(decision, resource, param)
        if decision.is_a?(Run::Hold)
          resource.hold
          decision.units.select(&:reason).each { |unit| warn_of_hold(unit) }
        else
          return true if decision.units.empty?

          decision.units.each { |unit| @turns[unit].add(resource, param) }
          @run.creates(resource, decision.units) if resource.type == :file && !File.exist?(resource.path)
        end
        @file.save
        !resource.held?
      end

      def warn_of_hold(unit)
        return if @warned.include?(unit)

        @warned << unit
        RunMetrics.note('held')
        lost = " This catalog has lost #{unit.lost.map(&:id).join(', ')}; ensure => absent retires a service at once." if unit.lost.any?
        Puppet.warning("Changes are held for #{unit.name}. #{unit.reason}\nThe next run tries again.#{lost}")
      end

      def warn_of_exemptions
        @run.units.each do |unit|
          unit.manages.map { |ref| @catalog[ref] }.compact.select { |resource| @run.scope.exempt?(resource) }.each do |resource|
            Puppet.warning("#{unit.name} manages #{resource.ref}, but the tag #{Exemptions::TAG} exempts it. Remove one of the two.")
          end
        end
      end

      # A failed download leaves a package as it was; a failed script does not.
      def half_installed?(resource, status)
        return false unless resource.type == :package && @applied

        now = (resource.provider.query || {})[:ensure] || :absent
        status.events.any? { |event| event.previous_value.to_s.sub('purged', 'absent') != now.to_s.sub('purged', 'absent') }
      rescue StandardError
        true
      end

      # When the catalog was requested from the server. A cached one of unknown age counts as old, unless the site has
      # downloaded it for this run.
      def requested_at
        report = @transaction.report
        first_run = report.cached_catalog_status == 'on_failure' ? Time.now - UNKNOWN_AGE : report.time
        Puppet[:noop] ? first_run : @file.first_run_of(@transaction.catalog.catalog_uuid, first_run)
      end

      def list
        @catalog.resources.each do |resource|
          next if resource.relay? || !@transaction.relationship_graph.vertex?(resource.puppet) || resource.puppet.properties.empty?

          @run.scope.owners(resource).each { |unit| Puppet.debug("Guarded by #{unit.name}: #{resource.ref}") }
        end
      end
    end
  end
end
