# frozen_string_literal: true

require_relative 'commit'
require_relative 'conclusion'
require_relative 'instance'
require_relative 'plan'
require_relative 'scope'
require_relative 'state'
require_relative 'unit'

module PuppetX
  module Discovery
    class Guard
      # Decides, for one Puppet run, which changes happen now. The classes in this directory get the catalog, the state of
      # earlier runs and the agent's answers, and use no Puppet, file, process or clock.
      #
      # The {Plan} says which changes belong together, and whose turns they need. These turns begin just before the first of
      # them, and end with the run. Without them the changes are held, and the machine is managed as by its old catalog. The
      # resources are then still out of sync, so the next run makes up for them.
      #
      # @api private
      class Run
        # Types whose changes interrupt no program, unless they refresh one.
        PASSIVE = %i[file concat_file file_line cron ssh_authorized_key discovery_template_content].freeze

        # A new directory may have thousands of files, and its own name is enough.
        MOST_CREATED = 50

        # The agent must be asked, and then the question repeated. `brief` forbids a wait for the slot.
        Ask = Struct.new(:unit, :drain, :brief)
        # The change may happen, in the turns of these units.
        Apply = Struct.new(:units)
        Hold = Struct.new(:units)

        attr_reader :catalog, :units, :scope, :state, :commit, :plan

        # @param catalog [Catalog] or anything with its methods
        # @param busy whether another run has the state
        def initialize(catalog, instances, state, busy: false)
          @catalog = catalog
          @state = state
          @units = Unit.of(instances, state)
          @units.each { |unit| unit.refusal = 'Another Puppet run is in progress on this machine.' } if busy
          @scope = Scope.new(catalog, @units, state.guarded.dup)
          @commit = Commit.new(catalog, state)
          @plan = Plan.new(@commit, @scope, @units)
          @undone = state.refreshes.keys
          @before, @settled, @dependents, @walked = Array.new(4) { {}.compare_by_identity }
          @failures = []
        end

        # Whether an earlier run has left a refresh of the resource undone.
        def refresh_due?(resource)
          @undone.include?(resource.ref)
        end

        # Whether the resource must not even be examined, because it may need a held change. A program may have crashed.
        def skip?(resource)
          waits?(resource) && !should_be_running?(resource)
        end

        # The commands with which a service goes on, because its new ones may need a held change.
        def earlier_commands(resource)
          @commit.commands(resource) if waits?(resource)
        end

        # Notes a refresh, which Puppet would forget.
        def owe(resource, units = [])
          @state.refreshes[resource.ref] = @state.refreshes.fetch(resource.ref, []) | units.flat_map(&:ids)
        end

        # Decides on the change of a property.
        #
        # @param kind [Symbol, nil] `:start` or `:enable` if it does only that to a service
        # @return [Ask, Apply, Hold]
        def change(resource, kind = nil)
          return restart_crashed(resource) if kind == :start && should_be_running?(resource)
          return Apply.new([]) if drift?(resource) && (kind || resource.type != :service)

          decide(resource, !kind && interrupts?(resource) && (resource.type == :service || !harmless?(resource)))
        end

        # @return [Ask, Apply, Hold]
        def refresh(resource)
          return Apply.new([]) if drift?(resource) && !restarts?(resource)

          decide(resource, !resource.firewall?).tap { |decision| owe(resource, owners(resource)) if decision.is_a?(Hold) }
        end

        # Takes the agent's answer.
        #
        # @param refusal [String, nil]
        def answer(ask, refusal)
          return ask.unit.refusal = refusal if refusal

          ask.unit.grant = ask.drain ? :drain : :change
          @state.mark(@state.open, ask.unit, true)
          ask.unit.instances.each { |one| @state.instances[one.id] = one.to_stored }
        end

        # Notes that a change which may happen creates a file.
        def creates(resource, units)
          @state.created[resource.path] = units.flat_map(&:ids) if @state.created.size < MOST_CREATED
        end

        # Notes that a resource is as the catalog wants it, and has had its refreshes.
        #
        # @return whether the state has changed
        def settled(resource)
          @settled[resource] = true
          @before.delete(resource)
          [@state.refreshes, @state.held, @state.failed].count { |table| table.delete(resource.ref) }.positive?
        end

        # @param changed whether it has changed the machine before it failed
        def failed(resource, changed)
          @failures << resource
          refreshes, ids = @before.delete(resource)
          return if changed || !refreshes

          @state.refreshes.replace(refreshes)
          @state.changed.replace(ids)
        end

        # @return [Conclusion] for a run that has reached the end of its catalog
        def conclude
          @failures.each do |resource|
            ids = owners(resource).flat_map(&:ids) & @state.open
            @state.failed[resource.ref] = ids if ids.any?
          end
          Conclusion.new(self, @settled)
        end

        private

        # A refresh that a guarded change has caused is part of its turn, wherever it is declared.
        def owners(resource)
          guarding = @scope.owners(resource)
          due = guarding.any? || @scope.exempt?(resource) ? [] : @state.refreshes.fetch(resource.ref, [])
          @units.select { |unit| guarding.include?(unit) || unit.among?(due) }
        end

        def groups(resource)
          @plan.groups(resource, owners(resource))
        end

        # Whether the resource may want something else than in the last run.
        def new?(resource)
          @commit.changes?(resource) || resource.open_ended?
        end

        # In a turn, even a harmless change may follow from an earlier one.
        def drift?(resource)
          resource.type == :notify || (owners(resource).none? { |unit| unit.among?(@state.changed) } && harmless?(resource))
        end

        # Whether a change only restores what the last run has left, and restarts nothing that is guarded and runs.
        def harmless?(resource)
          return false if new?(resource) || @scope.definition?(resource)

          commands = resource.type == :exec ? [resource, *resource.refreshed] : resource.refreshed
          commands.all? { |one| !restarts?(one) || @scope.owners(one).empty? || (should_be_running?(one) && one.down?) }
        end

        # An exec in `manages` counts, whatever its command is.
        def restarts?(resource)
          resource.restarts? || @units.any? { |unit| unit.manages.include?(resource.ref) }
        end

        def interrupts?(resource)
          !resource.firewall? && (!PASSIVE.include?(resource.type) || @scope.definition?(resource) || resource.targets.any?)
        end

        def should_be_running?(resource)
          resource.kept_running? && !@commit.was_off?(resource)
        end

        # Nothing delays the start. After a failed turn it is a repair, which must be proved.
        def restart_crashed(service)
          units = owners(service).select { |unit| unit.needs_turn? && (unit.grant || unit.repair?) }
          question(units.reject(&:refusal), false) || apply(service, units.select(&:grant))
        end

        def waits?(resource)
          return false if @dependents.empty? || resource.relay?

          @plan.groups(resource).any? { |group| group.progress == :stalled } || (behind_held?(resource) && new?(resource))
        end

        # Whether a guarded change, or the refresh that follows it, would lack a held change.
        def incomplete?(resource)
          waits?(resource) || [resource, *resource.refreshed].any? { |one| behind_held?(one) && owners(one).any? }
        end

        # A group that has begun is completed: what is held so late is not one of its changes.
        def behind_held?(resource)
          return false unless @dependents.key?(resource) || @dependents.key?(resource.origin)

          groups(resource).none? { |group| group.progress == :begun && group.units.none?(&:reason) }
        end

        def decide(resource, drain)
          groups = groups(resource).reject { |group| group.progress == :begun }
          units = turns(resource)
          return hold(resource, units) if units.any?(&:reason) || incomplete?(resource)

          changes = units.empty? ? [] : groups.flat_map { |group| @plan.changes(group) }.reject { |one| @settled.key?(one) } - [resource]
          obstacle = obstacle([resource, *changes])
          return hold(resource, units.each { |unit| unit.obstacle = obstacle }) if obstacle && units.any?

          question(units, drain || changes.any? { |one| interrupts?(one) }) || apply(resource, units, groups)
        end

        # The units whose turns a change needs. A repair waits for no other unit.
        def turns(resource)
          owners = owners(resource)
          units = @units & (owners | groups(resource).flat_map(&:units))
          repairs = units.select(&:repair?)
          (repairs.any? && (owners - repairs).empty? ? repairs : units).select(&:needs_turn?)
        end

        # Why the changes would not be completed even with a turn.
        def obstacle(changes)
          closed = changes.flat_map(&:targets).uniq.find { |target| !target.scheduled? && @scope.owners(target).any? }
          "#{closed.ref} cannot be refreshed outside its schedule." if closed
        end

        # All slots come before any drain, and no drain lasts through a wait.
        def question(units, drain)
          unit = units.find { |one| !one.grant }
          return Ask.new(unit, drain && units.one?, @units.any? { |one| one.grant == :drain }) if unit

          unit = drain && units.find { |one| one.grant != :drain }
          Ask.new(unit, true, false) if unit
        end

        # A run that is killed after this change must not lose its refreshes.
        def apply(resource, units, groups = [])
          groups.each { |group| group.progress ||= :begun }
          return Apply.new([]) if units.empty?

          @before[resource] ||= [@state.refreshes.dup, @state.changed.dup]
          units.each do |unit|
            unit.attempted = true
            @state.mark(@state.changed, unit, true)
          end
          resource.targets.reject(&:noop?).each { |target| owe(target, units) }
          Apply.new(units)
        end

        def hold(resource, units)
          @state.held[resource.ref] = units.flat_map(&:ids)
          # All files of a directory depend on its purge, although none needs another one to be gone.
          dependents = resource.purged? ? [] : @plan.dependents([resource], units, @walked)
          dependents.each { |one| @dependents[one] = true }
          (@plan.groups(resource) | @plan.groups_at(dependents)).each { |group| group.progress ||= :stalled if group.units.none?(&:reason) }
          Hold.new(units)
        end
      end
    end
  end
end
