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
          Puppet::Transaction::ResourceHarness => { sync: 4, noop: 4 },
          Puppet::Transaction::EventManager => { process_callback: 3, queue_events: 2, queue_events_for_resource: 4 }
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
            instances = catalog.resources.select { |resource| resource.type == :discovery_rolling_restart }
            return super if instances.empty?

            guard = Guard.new(self, instances)
            begin
              Hooks.install(self, guard)
              super.tap { guard.finish }
            ensure
              guard.close
            end
          end
        end

        # Skips what depends on a held change.
        module Evaluation
          def skip?(resource)
            super || @discovery_guard.skip?(resource)
          end

          private

          def eval_resource(resource, *)
            @discovery_guard.before(resource)
            super.tap { @discovery_guard.after(resource) }
          end
        end

        # Puppet calls `sync` only for a property that is out of sync, just before it changes it.
        module Harness
          private

          def sync(event, param, current_value, audit_message)
            return super if @discovery_guard.change?(param)

            noop(event, param, current_value, audit_message)
            # Puppet 8 describes a change that it has not made in the past tense.
            event.message = event.message.sub('(noop)', "(not applied: held until this machine's turn)")
          end
        end

        # Asks before a refresh. A resource that is held is in noop by then, and Puppet only reports its refresh.
        module Events
          def queue_events(resource, events)
            targets = @discovery_guard.only_targets_of(resource)
            return super unless targets

            targets.each { |target| queue_events_for_resource(resource, target, :refresh, events) }
          end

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
