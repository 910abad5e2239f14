# frozen_string_literal: true

require_relative 'scope'

module PuppetX
  module Discovery
    class Guard
      # Decides how the turns of a run end, and what the next run must know.
      #
      # @api private
      class Conclusion
        # @param settled has as keys the resources that are as the catalog wants them
        def initialize(run, settled)
          @catalog = run.catalog
          @state = run.state
          @scope = run.scope
          @units = run.units
          @settled = settled
          forget_removed
          remember(run.commit, pending(run.plan))
        end

        # A run that has nothing left to do has repaired an open turn, which the agent must learn.
        def resume?(unit)
          unit.among?(@state.open) && !unit.grant && !unit.refusal && unit.needs_turn? && !failure(unit)
        end

        # Whether the changes for which an earlier run has asked are no longer wanted.
        def withdraw?(unit)
          unit.among?(@state.asked) && !unit.grant && !unit.refusal && !held?(unit) && !unit.among?(@state.open) && unit.needs_turn?
        end

        # Why the turn cannot count as complete, if it cannot.
        def failure(unit)
          failed = resources(@state.failed, unit).first
          return "#{failed.label} has failed" if failed

          due = resources(@state.refreshes, unit).find { |resource| @scope.owners(resource).include?(unit) }
          "#{due.label} has not been refreshed yet" if due
        end

        # The end of a turn, for the agent.
        #
        # @param fault what is wrong with the configuration, if anything
        # @param registered the ids of the instances that have a definition now
        def report(unit, fault, registered)
          why = fault || failure(unit)
          outcome = fault ? 'failed' : outcome(unit, why)
          services = unit.instances.select { |one| one.declared || registered.include?(one.id) }.map(&:id).uniq
          result = { 'Services' => services, 'Lost' => unit.lost.map(&:id) - registered, 'Stopped' => stopped?(unit) ? services : [],
                     'Failure' => why || (outcome == 'postponed' ? 'the repair is held' : ''), 'Held' => held?(unit),
                     'Unchanged' => outcome == 'failed' && !unit.among?(@state.changed) }
          complete(unit) unless why
          { 'Outcome' => outcome, 'Result' => result }
        end

        # Takes the agent's verdict on a turn.
        def proved(unit, healthy)
          @state.mark(@state.unproved, unit, !healthy)
          @state.created.reject! { |_, ids| unit.among?(ids) } if healthy
        end

        # The files that a failed turn has created and that the catalog no longer knows, so that no revert removes them.
        def leftovers(unit)
          @state.of(@state.created, unit).reject { |path| @catalog["File[#{path}]"] }
        end

        # An instance without a declaration is guarded until all that its last commit changes is applied.
        #
        # @param registered the ids of the instances that have a definition now
        def remember_instances(registered)
          kept = @units.flat_map do |unit|
            finished = !held?(unit) && !unit.among?(@state.open | @unsettled)
            unit.instances.select { |one| registered.include?(one.id) && (one.declared || !finished || !settled_definition?(one)) }
                .map { |one| [one.id, one.to_stored(finished: finished)] }
          end
          @state.instances.replace(kept.to_h)
        end

        # Whether the catalog stops the unit's services.
        def stopped?(unit)
          services = unit.services(@catalog)
          services.any? && services.all?(&:stopped?)
        end

        private

        def settled_definition?(instance)
          file = @catalog["File[#{instance.definition}]"]
          file.nil? || @settled.key?(file)
        end

        def outcome(unit, why)
          return 'failed' if @state.of(@state.failed, unit).any? || (why && @units.none?(&:reason))

          why || (!unit.attempted && held?(unit)) ? 'postponed' : 'succeeded'
        end

        def complete(unit)
          [@state.open, @state.changed].each { |list| @state.mark(list, unit, false) }
          @state.mark(@state.asked, unit, held?(unit))
          @state.valid.replace(@state.valid - unit.manages)
        end

        def held?(unit)
          @state.of(@state.held, unit).any?
        end

        def resources(table, unit)
          @state.of(table, unit).map { |ref| @catalog[ref] }.compact
        end

        def forget_removed
          ids = @units.flat_map(&:ids)
          # A refresh outlives a lost role, whose program still runs.
          @state.refreshes.select! { |ref, _| @catalog[ref] || @units.any? { |unit| unit.lost.any? && unit.manages.include?(ref) } }
          [@state.held, @state.failed].each { |table| table.select! { |ref, _| @catalog[ref] } }
          @state.created.reject! { |_, concerned| (concerned & ids).empty? }
          [@state.asked, @state.open, @state.changed, @state.unproved].each { |list| list.replace(list & ids) }
          @state.valid.replace(@state.valid & @units.flat_map(&:manages))
        end

        # The keys of the resources that may still have a change to come, because they were held, skipped or have failed. A
        # group that waits for its turn stays whole, or the next run could not tell what belongs to it.
        def pending(plan)
          open = @catalog.resources.reject { |resource| @settled.key?(resource) || resource.declared_noop? }
          held = open.select { |resource| @state.held.key?(resource.ref) && @scope.owners(resource).any? }
          waiting = held.flat_map { |resource| plan.groups(resource, @scope.owners(resource)) }.reject(&:progress)
          stalled = open.flat_map { |resource| plan.groups(resource) }.select { |group| group.progress == :stalled }
          (open + open.flat_map(&:fragments)).map(&:key) | (waiting | stalled).flat_map(&:keys)
        end

        def remember(commit, pending)
          kept = @state.guarded.slice(*pending)
          @unsettled = kept.values.flatten.uniq
          scope = Scope.new(@catalog, @units)
          @catalog.declared.each do |resource|
            ids = scope.owners(resource).flat_map(&:ids)
            kept[resource.key] = kept.fetch(resource.key, []) | ids if ids.any?
          end
          @state.guarded = kept
          @state.applied = commit.applied(pending)
        end
      end
    end
  end
end
