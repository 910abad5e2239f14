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

    # Yields why the command has failed, or nil: at once, or from a later call of #collect.
    def run(words, &ended)
      thread = Thread.new { Command.failure('reload', words, chdir: '/') }
      return ended.call(thread.value) if thread.join(WAIT_SECONDS)

      @running[words] = [thread, ended]
      Thread.new { @wake.call if thread.join }
    end

    # Reports the commands that have ended since, and returns those that have failed.
    def collect
      @running.reject { |_, (thread, _)| thread.alive? }.keys.select do |words|
        thread, ended = @running.delete(words)
        thread.value.tap(&ended)
      end
    end

    def running?(words)
      @running.key?(words)
    end
  end
end
