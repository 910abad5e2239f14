# frozen_string_literal: true

require_relative 'command'

module Discovery
  # Runs the reload commands one after the other, but goes on without one that takes long.
  class Reloads
    WAIT_SECONDS = Float(ENV.fetch('DISCOVERY_RELOAD_WAIT', 2))

    # The block asks for another round.
    def initialize(&wake)
      @wake = wake
      @running = {}
    end

    # Yields why the command has failed, or nil: at once, or from a later call of #collect. If it still runs, it runs again after that.
    def run(words, &ended)
      earlier, earlier_ended = @running.delete(words)
      thread = Thread.new do
        earlier&.join
        Command.failure('reload', words, chdir: '/')
      end
      report = lambda do |problem|
        earlier_ended&.call(earlier.value)
        ended.call(problem)
      end
      return report.call(thread.value) if thread.join(WAIT_SECONDS)

      @running[words] = [thread, report]
      Thread.new { @wake.call if thread.join }
    end

    # Reports the commands that have ended since, and returns those that have failed.
    def collect
      @running.reject { |_, (thread, _)| thread.alive? }.keys.select do |words|
        thread, ended = @running.delete(words)
        thread.value.tap(&ended)
      end
    end

    def idle?
      @running.empty?
    end

    def running?(words)
      @running.key?(words)
    end
  end
end
