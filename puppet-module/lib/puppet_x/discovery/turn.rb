# frozen_string_literal: true

require 'json'
require 'open3'

module PuppetX
  module Discovery
    # A turn of `discovery rolling change`, which runs beside Puppet and reads the steps of the run as lines.
    #
    # The command knows how to reach the agent, renews the turn, and notices when Puppet is killed.
    #
    # @api private
    class Turn
      GO = 'discovery: the turn has come'
      HOLD = 'discovery: hold: '
      PROVED = 'discovery: proved:'
      WAITING = 'Waiting'
      POSTPONED = 75

      # @!attribute ages
      #   the options that only `rolling change` has
      # @!attribute keeps
      #   whether the run loses none of the instances
      Command = Struct.new(:path, :ids, :options, :ages, :keeps)

      # The reason of a hold that waiting does not end.
      class Failure < String; end

      # @return [Array] the digests of the changes that other machines have proved
      attr_reader :proved

      # @param progress [#call] gets each line that the command prints, except the reason of a failure or delay
      def initialize(command, progress)
        @command = command
        @progress = progress
        @proved = []
      end

      # Waits until a change may happen.
      #
      # @return [String, nil] why it may not
      def ask(drain)
        start(*@command.ages) unless @process
        write(drain ? 'drain' : 'change')
        answer = read_answer
        return answer.delete_prefix(HOLD).then { |why| "Postponed: #{why}" if answer != GO } if answer

        reason, status = await_end
        status == POSTPONED ? reason : Failure.new(reason)
      rescue SystemCallError => e
        Failure.new("#{@command.path} cannot be run: #{e.message}")
      end

      def report(report)
        write(JSON.generate(report))
      end

      # Waits until the instances have proved healthy.
      #
      # @return [String, nil] why they have not
      def result
        reason, status = await_end
        reason unless status&.zero?
      end

      # @return [Boolean] whether the agent has got the message
      def withdraw
        start
        write('withdraw')
        await_end.last&.zero?
      rescue SystemCallError
        false
      end

      def close
        @input.close
      rescue Errno::EPIPE
        # The command has ended.
      end

      private

      def start(*ages)
        arguments = @command.ids.map { |id| "-service=#{id}" } + @command.options + ages
        # An older command ignores a variable, but would refuse an option.
        variables = { 'DISCOVERY_TURN_PROTOCOL' => '2', 'DISCOVERY_TURN_KEEPS' => ('1' if @command.keeps) }
        @input, @output, @errors, @process = Open3.popen3(variables, @command.path, 'rolling', 'change', *arguments)
        @await_end = nil
      end

      def write(line)
        @input.puts(line)
      rescue Errno::EPIPE, IOError
        # The command has ended, and says why.
      end

      # Returns nil at the end of the output.
      def read_answer
        until @output.closed? || (line = @output.gets(chomp: true)&.scrub).nil?
          return line if line == GO || line.start_with?(HOLD)

          line.start_with?(PROVED) ? @proved = line.delete_prefix(PROVED).split : @progress.call(line)
        end
      end

      def await_end
        @await_end ||= begin
          nil while read_answer
          reason = @errors.read.scrub.strip
          status = @process.value
          close
          [@output, @errors].each(&:close)
          [reason.empty? ? "'discovery rolling' ended without giving a reason: #{status}" : reason, status.exitstatus]
        end
      end
    end
  end
end
