# frozen_string_literal: true

module PuppetX
  module Discovery
    # Records facts about this run for the package's program `puppet-state`. They are metrics of the report, which Puppet
    # writes into `last_run_summary.yaml`: so they cannot belong to another run, and do not depend on the log level.
    #
    # @api private
    module RunMetrics
      # @param name [String] `held` if guarded changes wait for a turn, `partial` if the run leaves out resources
      def self.note(name)
        Puppet::Util::Log.destinations.keys.grep(Puppet::Transaction::Report).each do |report|
          metric = report.metrics['discovery'] || report.add_metric(:discovery, {})
          metric.newvalue(name, 1) unless metric.values.assoc(name)
        end
      end

      # Puppet calls a run complete before the module has concluded it. An interruption of the block fails the run.
      def self.complete_after(report)
        returned = false
        yield.tap { returned = true }
      ensure
        report.transaction_completed = false unless returned
      end

      # Tags in puppet.conf do not count: they are part of every run of this machine.
      def self.note_tags
        note('partial') if %i[tags skip_tags].any? { |name| Puppet.settings.set_by_cli?(name) && !Puppet[name].to_s.empty? }
      end
    end
  end
end
