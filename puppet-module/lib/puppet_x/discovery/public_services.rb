# frozen_string_literal: true

module PuppetX
  module Discovery
    # Knows the services of a catalog whose commands are neither Sensitive nor Deferred. Puppet forgets both when it
    # prepares a catalog for a run, so this looks just before that.
    #
    # @api private
    module PublicServices
      # How Puppet starts a service, and finds out whether it runs.
      COMMANDS = %w[start binary status pattern].freeze

      def self.include?(title)
        Array(@titles).include?(title)
      end

      def self.read(catalog)
        @titles = catalog.resources.select { |resource| resource.type == 'Service' && public?(resource) }.map(&:title)
      end

      def self.public?(service)
        COMMANDS.map(&:to_sym).all? do |name|
          service.parameters.fetch(name, '').is_a?(String) && !service.sensitive_parameters.include?(name)
        end
      end

      def resolve_futures(catalog)
        PublicServices.read(catalog)
        super
      end
    end
  end
end

require 'puppet/pops/evaluator/deferred_resolver'
Puppet::Pops::Evaluator::DeferredResolver.prepend(PuppetX::Discovery::PublicServices)
