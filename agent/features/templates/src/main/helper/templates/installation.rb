# frozen_string_literal: true

require 'open3'
require 'socket'
require_relative 'plans'
require_relative 'target'

module Discovery
  # The steps of install-template for one file.
  class Installation
    SOCKET = ENV.fetch('DISCOVERY_TEMPLATE_SOCKET', '/run/discovery-templates.socket')

    # Longer than the agent waits for a leader.
    RENDER_SECONDS = 30

    # Shorter than that wait.
    SLOW_SECONDS = 5
    # The exit status of `template render` if the servers have answered, but their data gives no content.
    STUCK = 3

    # For Puppet to write the declaration, and for the agent to render it.
    AGENT_SECONDS = 10

    # @param declaration a file with the declaration that Puppet is about to write
    # @param options for `discovery template render`; nil if the servers are known not to answer
    def initialize(path, declaration, options)
      @path = path
      @declaration = declaration
      @options = options
    end

    # @param fallback the content if the catalog gives none; with nil, the file then stays
    def compare(fallback)
      @content = fallback&.b
      failure = render
      differs = @content && @content != Target.read(@path)
      return differs ? 'differs' : 'current' unless failure

      differs ? 'fallback' : failure
    end

    # Returns whether the content is valid already.
    def install
      # Puppet may have waited for its turn since.
      render if now - @rendered_at > SLOW_SECONDS
      @plans = Plans.new("#{STATE}/plans", [])
      @plan = @plans.plan_of(@declaration) || raise(Problem, 'the declaration is not valid')
      @lock = @plans.lock(@plan, wait: true)
      @old = Target.read(@path)
      @plans.keep_original(@plan)
      Target.replace({ @plan => @content }, validate: false) { @plans.note_reload(@plan) }
      rejection.nil?
    end

    # Puts the old content back, and raises Problem, unless the new one is valid now.
    def confirm
      why = rejection
      return @plans.note_written(@plan, Digest::SHA256.hexdigest(@content)) unless why

      Target.replace({ @plan => @old.to_s }, validate: false) { nil }
      raise Problem, "the old content stays, because #{why}"
    end

    # Until then, apply-templates would write what the agent has rendered from the old declaration.
    def await_agent
      (AGENT_SECONDS * 10).times do
        break if Target.read("#{RENDERED}/#{@plan.id}") == @content

        sleep 0.1
      end
    end

    # Lets apply-templates reload the consumer, and follow the catalog again.
    def release
      return unless @lock

      @lock.close
      UNIXSocket.new(SOCKET).close
    rescue SystemCallError
      # The agent wakes it when it starts.
      nil
    end

    private

    # Returns why the catalog gives no content, or nil.
    def render
      begun = @rendered_at = now
      return 'offline the servers do not answer' unless @options

      words = ['timeout', RENDER_SECONDS.to_s, Plans::COMMAND, 'template', 'render', '-detailed-exitcode', *@options, @declaration]
      output, errors, status = Open3.capture3(*words, binmode: true)
      @rendered_at = now
      @content = output if status.success?
      waited = now - begun > SLOW_SECONDS && status.exitstatus != STUCK
      "#{waited ? 'offline' : 'unknown'} #{errors.lines.last}" unless status.success?
    end

    def now
      Process.clock_gettime(Process::CLOCK_MONOTONIC)
    end

    def rejection
      return if @plan.validate.empty?

      Command.failure('validate_cmd', @plan.validate.map { |word| word == '%' ? @path : word }, chdir: File.dirname(@path))
    end
  end
end
