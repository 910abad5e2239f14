# frozen_string_literal: true

require 'open3'

module PuppetX
  module Discovery
    # Runs a block in a turn of `discovery rolling`.
    #
    # The block stays in Puppet's process, so the service is restarted as its provider and its module would do it.
    # The command that `discovery rolling` runs only reports that the turn has come, and reads the result.
    class Turn
      SIGNAL = 'discovery: the turn has come'
      POSTPONED = 75

      # @param command [Array<String>] `discovery rolling` with its options
      def initialize(command)
        @command = command + ['--', '/bin/sh', '-c', "echo '#{SIGNAL}'; read -r status; exit \"${status:-1}\""]
      end

      # @param progress [#call] gets each line that the command prints, except the reason of a failure or delay
      # @return [String, nil] why the restart was postponed; nil after a completed turn
      # @raise [Puppet::Error] if the block or the turn has failed
      def take(progress, &restart)
        failure = nil
        reason, status = Open3.popen3(*@command) do |input, output, errors, process|
          output.each_line(chomp: true) do |line|
            next progress.call(line.scrub) unless line == SIGNAL

            failure = run(input, &restart)
          end
          [errors.read.scrub.strip, process.value.exitstatus]
        end
        return reason if status == POSTPONED
        raise Puppet::Error, [failure&.message, reason].compact.join("\n") if failure || status != 0
      end

      private

      def run(input)
        failure = begin
          yield
          nil
        rescue StandardError => e
          e
        end
        input.puts(failure ? 1 : 0)
        failure
      rescue Errno::EPIPE
        # The command has given up after its timeout, and says so.
        failure
      end
    end
  end
end
