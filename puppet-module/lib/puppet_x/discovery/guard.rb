# frozen_string_literal: true

require 'digest'
require_relative 'guard/changes'
require_relative 'guard/conclusion'
require_relative 'guard/scope'
require_relative 'guard/state'
require_relative 'guard/unit'

module PuppetX
  module Discovery
    # Lets the guarded resources of one Puppet run change only in this machine's turn.
    #
    # The turn begins just before the first such change, and ends with the run. Without a turn, the change is held as in
    # noop, and what depends on it is skipped. The resource is then still out of sync, so the next run makes up for it.
    #
    # @api private
    class Guard
      # Types whose changes interrupt no program, unless they refresh one.
      PASSIVE = %i[file file_line cron ssh_authorized_key discovery_template_content].freeze

      # In seconds.
      UNKNOWN_AGE = 365 * 86_400

      def initialize(transaction, instances)
        @transaction = transaction
        instances.each(&:managed)
        @state = State.new(Puppet[:statedir])
        @requested_at = requested_at
        @units = Unit.of(instances, @state)
        @units.each { |unit| unit.services.each { |service| @state.import_marker(service, unit.ids) } }
        @undone = @state.refreshes.dup
        @waiting = @units.select { |unit| @state.of(@state.held, unit.ids).any? }
        @scope = Scope.new(transaction, @units, @state.purgeable)
        @blocked = {}.compare_by_identity
        @quiet = {}.compare_by_identity
        @promised = []
        @failures = []
      end

      # Repeats a refresh that an earlier run has left undone.
      def before(resource)
        @promised.clear
        return unless @undone.key?(resource.ref) && resource.respond_to?(:refresh)

        event = resource.event(name: :refresh_due, status: 'success')
        @transaction.event_manager.queue_events_for_resource(resource, resource, :refresh, [event])
      end

      # Whether the resource depends on a held change.
      def skip?(resource)
        return false if @blocked.empty? || @scope.agent?(resource)
        return false if @transaction.relationship_graph.direct_dependencies_of(resource).none? { |other| @blocked.key?(other) }

        @blocked[resource] = true
        return false if @scope.relay?(resource)

        resource.notice('Skipping because it depends on a held change')
        @transaction.event_manager.queued_events(resource) do |_, events|
          owe(resource, []) if !resource.noop? && events.any? { |event| event.status != 'noop' }
        end
        @state.save
        true
      end

      # Returns whether a property may change now; otherwise its resource is in noop from here on.
      def change?(param)
        resource = param.resource
        units = owners(resource)
        return true if units.empty?
        return run_routine(resource, units) if routine?(resource)

        admit?(resource, units, interrupts?(resource, param), param)
      end

      # Puts a resource into noop if it may not be refreshed now.
      def refresh(resource)
        return if @scope.relay?(resource)

        units = owners(resource)
        admit?(resource, units, true, nil) unless resource.noop? || units.empty?
        return unless @blocked.key?(resource)

        owe(resource, units)
        @state.save
      end

      # The only resources that the change of a routine resource refreshes; nil for any other resource.
      def only_targets_of(resource)
        @quiet.delete(resource)
      end

      def after(resource)
        status = @transaction.resource_status(resource)
        return if status.skipped || resource.noop?

        if status.failed || status.failed_to_restart
          @failures << resource
          claim_turn(resource) unless routine?(resource) || @state.busy?
          @promised.each { |ref| @state.refreshes.delete(ref) } unless status.changed
        else
          settle(resource, status)
        end
      end

      def finish
        list if Puppet[:noop] && Puppet::Util::Log.sendlevel?(:debug)
        return if @state.busy? || (Puppet[:noop] && @units.none?(&:turn))

        @failures.each do |resource|
          ids = owners(resource).flat_map(&:ids) & @state.open
          @state.failed[resource.ref] = ids if ids.any?
        end
        remember_instances
        @state.instances.select! { |_, instance| File.exist?(instance['definition']) }
        @state.purgeable.replace(@scope.purgeable)
        Conclusion.new(self, @transaction, @state, @scope).call(@units, @waiting)
      end

      # A command whose run ends without a report marks its turn as failed.
      def close
        @units.each { |unit| unit.turn&.close }
        @state.close
      end

      def holds_any?
        @units.any?(&:refusal)
      end

      # Options that name the run to the servers.
      def options
        ['-author=Puppet', "-reason=#{"configuration version #{@transaction.catalog.version}".gsub(/[[:cntrl:]]/, ' ')[0, 200]}"]
      end

      def ages
        { 'run' => @transaction.report.time, 'catalog' => @requested_at }.map do |name, time|
          "-#{name}-age=#{[((Time.now - time) * 1000).ceil, 0].max}ms"
        end
      end

      private

      # When the catalog was requested from the server. A cached one of unknown age counts as old, unless the site has
      # downloaded it for this run.
      def requested_at
        report = @transaction.report
        first_run = report.cached_catalog_status == 'on_failure' ? Time.now - UNKNOWN_AGE : report.time
        Puppet[:noop] ? first_run : @state.first_run_of(@transaction.catalog.catalog_uuid, first_run)
      end

      # A refresh that a guarded change has caused is part of its turn, wherever it is declared.
      def owners(resource)
        due = resource.tagged?(Scope::EXEMPT_TAG) ? [] : @state.refreshes.fetch(resource.ref, [])
        guarding = @scope.owners(resource)
        @units.select { |unit| guarding.include?(unit) || !(unit.ids & due).empty? }
      end

      def interrupts?(resource, param)
        return !%i[running true false].include?(param.should) if resource.type == :service

        !PASSIVE.include?(resource.type) || @scope.definition?(resource) || @scope.targets(resource).any?
      end

      def admit?(resource, units, drain, param)
        units = units.select(&:needs_turn?)
        obstacle = obstacle(resource) unless units.empty?
        units.each { |unit| unit.refuse(obstacle) unless unit.refusal } if obstacle
        return hold(resource, units) if units.any?(&:refusal) || !units.all? { |unit| take_turn(unit, drain) }
        return true if units.empty?

        units.each { |unit| unit.changes.add(resource, param) }
        # A run that is killed after this change must not lose its refreshes.
        @scope.targets(resource).reject(&:noop?).each do |target|
          @promised << target.ref unless @state.refreshes.key?(target.ref)
          owe(target, units)
        end
        @state.save
        true
      end

      # Why the change would not be completed even with a turn.
      def obstacle(resource)
        return 'Another Puppet run is in progress on this machine.' if @state.busy?

        closed = @scope.targets(resource).find { |target| !@transaction.resource_harness.scheduled?(target) && @scope.owners(target).any? }
        "#{closed.ref} cannot be refreshed outside its schedule." if closed
      end

      def take_turn(unit, drain)
        return false unless unit.admit?(drain, self)

        @state.open.replace(@state.open | unit.ids)
        remember_instances
        true
      end

      # A resource may fail before it changes anything, for example when its source is missing. That fails a turn, too.
      def claim_turn(resource)
        refused = owners(resource).select(&:needs_turn?).reject { |unit| unit.turn || take_turn(unit, false) }
        @state.held[resource.ref] = refused.flat_map(&:ids) if refused.any?
        @state.save if owners(resource).any?
      end

      def hold(resource, units)
        resource.noop = true
        # All files of a directory depend on its purge, although none needs another one to be gone.
        @blocked[resource] = true unless @scope.purged_by_others?(resource)
        @state.held[resource.ref] = units.flat_map(&:ids)
        @state.save
        false
      end

      def owe(resource, units)
        @state.refreshes[resource.ref] = @state.refreshes.fetch(resource.ref, []) | units.flat_map(&:ids)
      end

      # The resource is as the catalog wants it, and has had its refreshes.
      def settle(resource, status)
        note_routine(resource, status) if resource.type == :exec
        @state.save if [@state.refreshes, @state.held, @state.failed].count { |table| table.delete(resource.ref) }.positive?
      end

      # An exec that would run again right after it has run says nothing about a commit.
      def note_routine(resource, status)
        return if routine?(resource) && status.changed

        @state.routine.delete(resource.ref)
        ran = status.events.any? { |event| event.property == 'returns' }
        @state.routine[resource.ref] = digest(resource) if ran && @scope.owners(resource).any? && runs_again?(resource)
      end

      def runs_again?(resource)
        resource.check_all_attributes
      rescue StandardError
        false
      end

      def routine?(resource)
        resource.type == :notify || (resource.type == :exec && @state.routine[resource.ref] == digest(resource))
      end

      def digest(resource)
        Digest::SHA256.hexdigest(Changes.text_of(resource))
      end

      def run_routine(resource, units)
        guarded, others = @scope.targets(resource).partition { |target| @scope.owners(target).any? }
        @quiet[resource] = others if guarded.any?
        return true if resource.type == :notify && guarded.empty?

        remedy = resource.type == :exec ? 'Set "creates", "unless" or "refreshonly"' : 'Remove the relationship'
        effect = guarded.empty? ? '' : ", and does not refresh #{guarded.map(&:ref).join(', ')}"
        resource.warning("This resource runs in every Puppet run, so it takes no turn for #{units.map(&:name).join(', ')}#{effect}. " \
                         "#{remedy}, or add the tag #{Scope::EXEMPT_TAG}.")
        true
      end

      def remember_instances
        @units.flat_map(&:instances).each { |instance| @state.instances[instance[:service_id]] = Unit.description(instance) }
      end

      def list
        @transaction.catalog.resources.each do |resource|
          next if @scope.relay?(resource) || !@transaction.relationship_graph.vertex?(resource) || resource.properties.empty?

          @scope.owners(resource).each { |unit| Puppet.debug("Guarded by #{unit.name}: #{resource.ref}") }
        end
      end
    end
  end
end
