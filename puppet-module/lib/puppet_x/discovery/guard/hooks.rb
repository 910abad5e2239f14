# frozen_string_literal: true

require 'puppet/transaction'
require_relative '../guard'
# Its hooks must be the inner ones, so that templates are concluded before turns.
require_relative '../template_hooks'

module PuppetX
  module Discovery
    class Guard
      # The places where a Puppet run asks its guard. Puppet has no public way to stop a change just before it happens,
      # so two of them are private methods. Only a transaction with guarded resources gets them.
      #
      # @api private
      module Hooks
        # The methods with their numbers of arguments, as Puppet 7 and 8 and OpenVox 9 have them.
        NEEDED = {
          Puppet::Transaction => { eval_resource: -2, skip?: 1 },
          Puppet::Transaction::ResourceHarness => { evaluate: 1, sync: 4, noop: 4 },
          Puppet::Transaction::EventManager => { process_callback: 3, queue_events_for_resource: 4 }
        }.freeze

        def self.install(transaction, guard)
          NEEDED.each { |owner, methods| methods.each { |name, arity| require_method(owner, name, arity) } }
          { transaction => Evaluation, transaction.resource_harness => Harness, transaction.event_manager => Events }.each do |part, hooks|
            part.extend(hooks).instance_variable_set(:@discovery_guard, guard)
          end
        end

        def self.require_method(owner, name, arity)
          defined = owner.method_defined?(name) || owner.private_method_defined?(name)
          # Another module may have wrapped the method in one that takes any arguments.
          return if defined && owner.instance_method(name).arity.then { |found| found == arity || found.negative? }

          raise Puppet::Error, "discovery cannot guard changes on Puppet #{Puppet.version}, which lacks #{owner}##{name}: " \
                               "upgrade the discovery module, or remove the parameter 'manages'"
        end

        # Gives a run its guard.
        module Transaction
          def evaluate(&block)
            return super unless catalog.resources.any? { |resource| resource.respond_to?(:needs_guard?) && resource.needs_guard? }

            file = StateFile.new(Puppet[:statedir])
            guard = Guard.new(self, file)
            Hooks.install(self, guard)
            RunMetrics.complete_after(report) { super(&block).tap { guard.finish } }
          ensure
            guard&.close
            file&.close
          end
        end

        # Skips what depends on a held change.
        module Evaluation
          def skip?(resource)
            super || @discovery_guard.skip?(resource)
          end

          # A held change may be what brings the provider's command, or the source of the generated files.
          def prefetch_if_necessary(resource)
            return super unless @discovery_guard.waits?(resource)

            resource.define_singleton_method(:eval_generate) { [] }
          end

          # Puppet fails a resource without a suitable provider, unless this is true.
          def missing_tags?(resource)
            super || (@discovery_guard.waits?(resource) && !resource.suitable?)
          end

          private

          def eval_resource(resource, *)
            @discovery_guard.before(resource)
            super.tap { @discovery_guard.after(resource) }
          end
        end

        # Puppet calls `sync` only for a property that is out of sync, just before it changes it.
        module Harness
          def evaluate(resource)
            catch(:discovery_waited) { super } || evaluate(resource)
          end

          private

          def sync(event, param, current_value, audit_message)
            return super if discovery_change?(event, param)

            noop(event, param, current_value, audit_message)
            # Puppet 8 describes a change that it has not made in the past tense.
            event.message = event.message.sub('(noop)', "(not applied: held until this machine's turn)")
          end

          def discovery_change?(event, param)
            catch(:discovery_waited) { return @discovery_guard.change?(param) }
            # Puppet logs the event on the way out, although nothing has happened.
            event.define_singleton_method(:send_log) { nil }
            throw :discovery_waited
          end
        end

        # Asks before a refresh. A resource that is held is in noop by then, and Puppet only reports its refresh.
        module Events
          private

          def process_callback(resource, callback, events)
            @discovery_guard.refresh(resource) unless events.all? { |event| event.status == 'noop' }
            super
          end
        end
      end
    end
  end
end

Puppet::Transaction.prepend(PuppetX::Discovery::Guard::Hooks::Transaction)
