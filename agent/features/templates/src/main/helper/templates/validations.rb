# frozen_string_literal: true

require_relative 'reloads'

module Discovery
  # Suspends the writing of files whose validate_cmd takes long, for example on a host name that does not resolve, so that
  # other files go on. These are fibers, because a write changes the current directory of the whole process.
  class Validations
    # Returns the result of the block, which runs a command. Only within #run.
    def self.await(path, &command)
      thread = Thread.new(&command)
      unless thread.join(Reloads::WAIT_SECONDS)
        warn "#{path}: validate_cmd is still running; its files wait for it"
        Fiber.yield(thread)
      end
      thread.value
    end

    # The block asks for another round.
    def initialize(&wake)
      @wake = wake
      @suspended = {}
    end

    # Returns the result of the block, which is the contents that it has written by their plans; none if it is suspended.
    def run(plans, &writing)
      step(plans, Fiber.new(&writing))
    end

    # Continues the writes whose commands have ended, and returns what they have written.
    def resume
      ended = @suspended.reject { |_, (_, thread)| thread.alive? }.keys
      written = ended.map { |plans| step(plans, @suspended.delete(plans).first) }.reduce({}, :merge)
      # The agent may have rendered again meanwhile.
      @wake.call unless written.empty?
      written
    end

    # The ids of the suspended plans.
    def ids
      @suspended.keys.flatten(1).map(&:id)
    end

    private

    def step(plans, fiber)
      result = fiber.resume
      return result unless result.is_a?(Thread)

      @suspended[plans] = [fiber, result]
      Thread.new { @wake.call if result.join }
      {}
    end
  end
end
