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
        @known = @instances.read(file.state.instances).each { |instance| file.import_markers(instance) }
        file.import_execs(@catalog.declared)
        @catalog.declared.each { |resource| Firewall.defer_purge(resource.puppet) }
        @turns = {}
        @warned = []
      end

      # Repeats a refresh that an earlier run has left undone.
      def before(resource)
        start
        @applied = false
        view = @catalog.view(resource)
        @run.earlier_commands(view)&.then { |earlier| view.commands = earlier }
        return unless @run.refresh_due?(view) && resource.respond_to?(:refresh)

        event = resource.event(name: :refresh_due, status: 'success')
        @transaction.event_manager.queue_events_for_resource(resource, resource, :refresh, [event])
      end

      # Whether the resource depends on a held change.
      def waits?(resource)
        start
        @run.skip?(@catalog.view(resource))
      end

      def skip?(resource)
        return false unless waits?(resource)

        resource.notice('Skipping because it depends on a held change')
        @transaction.event_manager.queued_events(resource) do |_, events|
          @run.owe(@catalog.view(resource)) unless resource.noop? || events.all? { |event| event.status == 'noop' }
        end
        @file.save
        true
      end

      # Returns whether a property may change now; otherwise its resource is in noop from here on. Throws
      # `:discovery_waited` if the resource must be examined again, because its conditions may have changed during the wait.
      def change?(param)
        resource = @catalog.view(param.resource)
        kind = { 'running' => :start, 'true' => :enable, 'false' => :enable }[param.should.to_s] if resource.type == :service
        while (decision = @run.change(resource, kind)).is_a?(Run::Ask)
          throw :discovery_waited if ask(decision) && !@applied && !LOCAL_TYPES.include?(resource.type)
        end
        @applied = carry_out(decision, resource, param)
        param.resource.discovery_purge if @applied && resource.purges_early?
        @applied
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
        resource.forget_examination if resource.held?
        return if status.skipped || resource.noop?

        if status.failed || status.failed_to_restart
          @run.failed(resource, status.changed || status.failed_to_restart || half_installed?(puppet_resource, status))
        elsif @run.settled(resource)
          @file.save
        end
      end

      def finish
        start
        list if Puppet[:noop] && Puppet::Util::Log.sendlevel?(:debug)
        RunEnd.new(@run, @turns, @instances, @file).call unless @file.busy? || (Puppet[:noop] && @run.units.none?(&:grant))
      end

      def close
        @turns.each_value(&:close)
      end

      private

      # Plans the run. That needs Puppet's graph, which is complete and free of cycles only when the first resource is due.
      def start
        return if @run

        @run = Run.new(@catalog, @known, @file.state, busy: @file.busy?)
        time = requested_at
        @turns = @run.units.to_h { |unit| [unit, UnitTurn.new(unit, @run, time)] }
        warn_of_exemptions
      end

      # Returns whether the agent has agreed after a wait.
      def ask(question)
        # The agent keeps the request of a run that is killed while it waits.
        @file.state.mark(@file.state.asked, question.unit, true)
        @file.save
        refusal = @turns[question.unit].ask(question)
        @run.answer(question, refusal)
        @file.save
        refusal.nil? && @turns[question.unit].waited?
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
