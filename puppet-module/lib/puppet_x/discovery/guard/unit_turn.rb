# frozen_string_literal: true

require_relative '../turn'
require_relative 'changes'
require_relative 'configuration_proof'

module PuppetX
  module Discovery
    class Guard
      # Carries out the turn of one unit: asks the agent, and collects what the run reports to it.
      #
      # @api private
      class UnitTurn
        # Enough for the servers to grant a slot that is free.
        BRIEF_WAIT = '-wait=3s'

        # @param requested_at when the catalog was requested from the server
        def initialize(unit, run, requested_at)
          @unit = unit
          @transaction = run.catalog.transaction
          @requested_at = requested_at
          @services = unit.services(run.catalog)
          @proof = ConfigurationProof.new(unit, @services, run.state)
          @changes = Changes.new
        end

        # Waits for the agent.
        #
        # @param question [Run::Ask]
        # @return [String, nil] why the change may not happen
        def ask(question)
          @waited = false
          return @turn.ask(question.drain) if @turn

          turn = Turn.new(command(question.brief), method(:progress))
          turn.ask(question.drain).tap do |refusal|
            next if refusal

            @turn = turn
            @proof.prepare
          end
        end

        # Whether the last question has had to wait for other machines.
        def waited?
          @waited
        end

        # @param param the property that changes; nil for a refresh
        def add(resource, param)
          [@changes, @proof].each { |record| record.add(resource, param) }
        end

        # @return [String, nil] why the programs could not start with their files
        def configuration_fault
          fault = @proof.validate || (@proof.restart if @proof.restart? && !@turn.proved.include?(@changes.digest))
          @proof.warn_if_unproved unless fault
          fault
        end

        # Sends the end of the run; {#result} then waits for the proof.
        def report(report)
          @turn.report(report.merge('Result' => report['Result'].merge('Resources' => @changes.names, 'Digest' => @changes.digest)))
        end

        # @return [String, nil] why the turn has failed
        def result
          @turn.result
        end

        # Tells the agent that the changes which were held are no longer wanted. Returns whether it knows.
        def withdraw
          Turn.new(command(false), ->(_) {}).withdraw
        end

        # A command whose run ends without a report marks its turn as failed.
        def close
          @turn&.close
        end

        private

        def progress(line)
          @waited ||= line.start_with?(Turn::WAITING)
          Puppet.notice("Turn of #{@unit.name}: #{line}")
        end

        def command(brief)
          first = @unit.instances.first
          options = brief ? first.options.grep_v(/\A-wait=/) << BRIEF_WAIT : first.options
          # A program that does not run, or whose turn has failed, needs no slot. An outage of discovery must not delay its repair.
          # But a held change stays held when a boot finds the program not yet started.
          options |= ['-without-leader'] if @unit.repair? || (!@unit.waited? && @services.any? && @services.all?(&:down?))
          reason = "configuration version #{@transaction.catalog.version}".gsub(/[[:cntrl:]]/, ' ')[0, 200]
          Turn::Command.new(first.command, @unit.ids, options + ['-author=Puppet', "-reason=#{reason}"], ages, @unit.lost.empty?)
        end

        def ages
          { 'run' => @transaction.report.time, 'catalog' => @requested_at }.map do |name, time|
            "-#{name}-age=#{[((Time.now - time) * 1000).ceil, 0].max}ms"
          end
        end
      end
    end
  end
end
