# frozen_string_literal: true

require_relative '../turn'
require_relative 'core/run'

module PuppetX
  module Discovery
    class Guard
      # Ends the turns of a run as its {Conclusion} decides.
      #
      # @api private
      class RunEnd
        # @param turns the {UnitTurn} of each unit
        # @param instances [Instances]
        def initialize(run, turns, instances, file)
          @run = run
          @turns = turns
          @instances = instances
          @file = file
          @conclusion = run.conclude
          @registered = run.units.flat_map(&:instances).select { |instance| File.exist?(instance.definition) }.map(&:id)
        end

        def call
          # The report ends a drain, so it comes before any further question.
          @run.units.partition(&:grant).flatten.each { |unit| conclude(unit) }
          @conclusion.remember_instances(@registered)
          @file.write
          # All turns prove at the same time.
          @run.units.select(&:grant).each { |unit| await(unit) }
          @run.units.each { |unit| name_leftovers(unit) }
          @file.write
        end

        private

        def conclude(unit)
          turn = @turns[unit]
          Run::Ask.new(unit, false, false).then { |ask| @run.answer(ask, turn.ask(ask)) } if @conclusion.resume?(unit)
          failure = @conclusion.failure(unit)
          if unit.grant
            turn.report(@conclusion.report(unit, failure ? nil : turn.configuration_fault, @registered))
          elsif @conclusion.withdraw?(unit)
            # If that fails, the next run tells the agent.
            @run.state.mark(@run.state.asked, unit, !turn.withdraw)
          elsif failure && !unit.reason && unit.among?(@run.state.changed)
            Puppet.warning("The turn of #{unit.name} keeps its slot: #{failure}")
          end
          fail_run(unit, unit.refusal) if unit.refusal.is_a?(Turn::Failure)
        end

        def await(unit)
          failure = @turns[unit].result
          @conclusion.proved(unit, failure.nil?)
          remedy = " If the stop is intended, run 'discovery rolling allow -service NAME'." if @conclusion.stopped?(unit)
          fail_run(unit, "#{failure}#{remedy}") if failure
        end

        def name_leftovers(unit)
          @conclusion.leftovers(unit).select { |path| File.exist?(path) || File.symlink?(path) }.each do |path|
            Puppet.warning("#{path} was created in the failed turn of #{unit.name}, and Puppet no longer manages it. " \
                           'If the service stays down, remove that file, or declare it with ensure => absent.')
          end
        end

        def fail_run(unit, why)
          resource = @instances.resource_of(unit)
          resource.err(why.to_s)
          @run.catalog.transaction.resource_status(resource).fail_with_event(why.to_s)
        end
      end
    end
  end
end
