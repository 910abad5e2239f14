# frozen_string_literal: true

require 'digest'
require 'puppet/transaction'
require_relative 'fallback/files'
require_relative 'fallback/forwarding'
require_relative 'fallback/lookups'
require_relative 'fallback/revert'
require_relative 'run_metrics'

module PuppetX
  module Discovery
    # A run's part in a provisional change. The agent judges and undoes a change of its own configuration; this class
    # does so for the forwarder. Both judge names only when the run ends, because it may change the agent, the resolver
    # and puppet.conf in any order.
    #
    # @api private
    class Fallback
      # Covers the agent's trial, a server's wait for the others, and the restart.
      AGENT_SECONDS = 180
      # A restarted resolver or agent may need some seconds for its first answer.
      LOOKUP_SECONDS = 15

      def initialize(resource)
        @resource = resource
        @files = Files.new(Array(resource[:directories]))
        @forwarding = Forwarding.new(resource.catalog)
        @content = Forwarding.content(resource.catalog.resource(:file, resource[:name]))
        @digest = Digest::SHA256.hexdigest([@content, @forwarding.contents].inspect)
        @revert = Revert.new(@files.run)
        @unread = unread?
        @held = !@unread && held?
        @cause = @held ? @files.run['Cause'].to_s : ''
      end

      # Whether the agent must restart for another attempt.
      def retry?
        @unread || (!@held && !agent_cause.nil?)
      end

      def skip?(resource)
        !@cause.empty? && @forwarding.include?(resource)
      end

      # Yields to apply the catalog, and returns why its change is not in effect, or nil.
      def around(&block)
        safely { prepare }
        @lookups ? watched(&block) : yield
        cause = safely { agent_cause } || (@cause unless @cause.empty?)
        safely { @files.hold } if cause
        cause
      end

      private

      # A run may replace a refused file while the agent falls back, and then fail to restart it. Puppet would not repeat
      # that refresh. An older state may be left from before a downgrade, and would make each run restart the agent.
      def unread?
        @files.state['Status'] == 'refused' && agent_state.empty? && @files.state_written_since?(@resource[:name])
      end

      def held?
        return false if @resource[:enabled] && @revert.retry? && agent_cause

        @files.held? && @files.run.fetch('Digest', @digest) == @digest
      end

      # A full disk must not stop the run that would repair it.
      def safely
        yield
      rescue SystemCallError => e
        @resource.warning("a bad change of the configuration may not be undone: #{e.message}")
        nil
      end

      def prepare
        @files.release unless @held
        return unless @cause.empty?

        if @resource[:enabled] && changes?
          begin_change
        elsif @files.run['Running'] || !@files.run['Cause'].to_s.empty?
          record(running: false)
        end
      end

      def begin_change
        @lookups = Lookups.new(Array(@resource[:domains]) | Array(@files.state['Domains']))
        @before = @lookups.working
        @saved = @forwarding.read
        count_attempt
        record(running: true)
      end

      def count_attempt
        present = File.binread(@resource[:name])
        return @revert.retried if present == @content

        @revert.change(from: present, to: @content, confirmed: agent_state['Status'] == 'confirmed')
      end

      # The first run has nothing to return to.
      def changes?
        return false unless File.file?(@resource[:name])

        @forwarding.changes? || (@files.state.any? && (retry? || File.binread(@resource[:name]) != @content))
      end

      def record(running:)
        found = Array(@before)
        @files.store('Running' => running, 'Resolver' => found.include?(:resolver), 'Puppet' => found.include?(:puppet),
                     'Servers' => @lookups&.servers.to_s, 'Digest' => @digest, 'Cause' => @cause, **@revert.to_h)
      end

      # A child process concludes the change if Puppet is killed, or aborts its run.
      def watched
        reader, writer = IO.pipe
        Process.detach(fork { watch(reader, writer) }) if Process.respond_to?(:fork)
        yield
        safely { conclude }
        writer.write('concluded')
      ensure
        [reader, writer].each { |pipe| pipe&.close }
      end

      def watch(reader, writer)
        writer.close
        Process.setsid
        conclude if reader.read.empty?
      ensure
        exit!
      end

      def conclude
        safely { record(running: false) }
        within(AGENT_SECONDS) { !provisional? }
        changed = @forwarding.read
        return if changed == @saved

        @cause = agent_cause&.tap { @forwarding.restore(@saved) } || judge(changed)
        @files.hold unless @cause.empty?
        record(running: false)
      end

      # Returns why the change of the forwarder was undone; empty if it stays.
      def judge(changed)
        wanted = @forwarding.wanted? ? @before : @before - [:resolver]
        lost = lacking(wanted)
        return '' if lost.empty?

        @forwarding.restore(@saved)
        # The run may have removed the old resolver, so that going back is worse still.
        if (lacking(wanted) - lost).any?
          @forwarding.restore(changed)
          return ''
        end
        "after the change of the DNS forwarding, #{Lookups::FAILURES[lost.first]}; revert the change, or delete " \
          "#{@files.hold_path} to try it again; if it has to pass through an outage, set config_fallback to false"
      end

      def lacking(wanted)
        lost = wanted
        within(LOOKUP_SECONDS) { wanted.empty? || (lost = wanted - @lookups.working).empty? }
        lost
      end

      def within(seconds)
        deadline = Process.clock_gettime(Process::CLOCK_MONOTONIC) + seconds
        sleep(0.25) until yield || Process.clock_gettime(Process::CLOCK_MONOTONIC) > deadline
      end

      def provisional?
        agent_state['Status'] == 'provisional'
      end

      def agent_cause
        agent_state.then { |state| state['Cause'].to_s if state['Status'] == 'refused' }
      end

      # Empty if the agent has not read the present file yet. A date in the future would count for every later file.
      def agent_state
        return {} unless File.file?(@resource[:name])

        state = @files.state
        written = File.mtime(@resource[:name])
        latest = [written, Time.now].max + AGENT_SECONDS
        state['Since'].to_i.between?(written.to_f * 1000, latest.to_f * 1000) ? state : {}
      end

      # A resource could not conclude the run, because none is certain to be the last, or to be applied after a failure.
      module Hooks
        def evaluate(&block)
          resource = catalog.resources.find { |one| one.type == :discovery_fallback }
          return super if resource.nil? || resource.noop?

          @discovery_fallback = resource.fallback
          cause = RunMetrics.complete_after(report) { @discovery_fallback.around { super(&block) } }
          return unless cause

          message = "the last good configuration is in effect: #{cause}"
          resource.err(message)
          resource_status(resource).fail_with_event(message)
        end

        def skip?(resource)
          super || @discovery_fallback&.skip?(resource)
        end
      end
    end
  end
end

Puppet::Transaction.prepend(PuppetX::Discovery::Fallback::Hooks)
