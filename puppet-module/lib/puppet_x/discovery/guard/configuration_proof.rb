# frozen_string_literal: true

require_relative 'resource'
require_relative 'validators'

module PuppetX
  module Discovery
    class Guard
      # Finds out whether the programs of a unit could start with the files that its turn has written. The checks do not
      # tell, because a program that refuses a reload goes on with its old configuration.
      #
      # @api private
      class ConfigurationProof
        def initialize(unit, services, state)
          @unit = unit
          @services = services.reject { |service| service.stopped? || service.noop? }
          @state = state
          settings = unit.instances.map(&:validation).compact.uniq
          @commands = settings.reject(&:empty?).map { |argv| Validators.command(argv) }
          @wanted = settings.empty?
          @started = []
        end

        # Before the first change. A built-in command that fails now does not fit this installation.
        def prepare
          @built_in = (@wanted ? @services : []).to_h { |service| [service.ref, Validators.for(service.puppet)] }.compact
          @built_in.select! { |ref, validator| @state.valid.include?(ref) || (validator.call.nil? && (@state.valid << ref)) }
        end

        # Notes a change or, without a property, a refresh.
        def add(resource, param)
          command = resource.puppet[{ service: :restart, exec: :command }.fetch(resource.type, :name)]
          if param.nil? && Resource::RELOAD.match?(command.to_s)
            @reloaded = true
          elsif resource.type == :service && (param ? param.name == :ensure : command.nil?)
            @started << resource
          end
        end

        # @return [String, nil] why the configuration is not valid
        def validate
          validators.each do |validator|
            complaint = validator.call || (validator.unproved if @commands.include?(validator))
            next unless complaint

            # It may quote a secret, and so stays out of the notification.
            Puppet.err("#{validator.name} refuses the configuration of #{@unit.name}: #{complaint}\n" \
                       "If that command is wrong here, set another one or false as 'validate' in the parameter 'rolling'.")
            return "The configuration is not valid (#{validator.name})"
          end
          nil
        end

        # Whether the user wants a restart of the first machine, and this turn has not made one.
        def restart?
          @unit.instances.any?(&:restart_first) && @unit.grant == :drain && (@services - @started).any?
        end

        # @return [String, nil] why the restart has failed
        def restart
          (@services - @started).reject(&:down?).each do |service|
            service.puppet.notice('Restarting, because this is the first machine of the rollout')
            service.puppet.provider.tap(&:stop).start
          rescue StandardError => e
            service.puppet.err(e.message)
            return "#{service.ref} has not restarted"
          end
          nil
        end

        def warn_if_unproved
          return unless @reloaded && @wanted && validators.all?(&:unproved) && @started.empty? && @unit.instances.none?(&:restart_first)

          why = validators.map { |validator| " (#{validator.unproved})" }.join
          Puppet.warning("The reload of #{@unit.name} is not validated#{why}: the program may have kept its old configuration. " \
                         "Set 'validate' or 'restart_first' in the parameter 'rolling'.")
        end

        private

        def validators
          @commands + @built_in.values
        end
      end
    end
  end
end
