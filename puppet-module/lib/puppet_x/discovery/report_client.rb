# frozen_string_literal: true

require 'timeout'

module PuppetX
  module Discovery
    # The requests of the report processors, which extend this module. It needs {Client}.
    #
    # @api private
    module ReportClient
      def agent_address
        address = ENV.fetch('DISCOVERY_HTTP_ADDR', '').strip
        address.empty? ? '127.0.0.1:8500' : address
      end

      def escape(text)
        Client.escape(text)
      end

      # Returns the answer to a single attempt, or raises why there is none.
      def request(agent, method, path, body = nil)
        client = Client.new(*server(agent), token: ENV.fetch('DISCOVERY_HTTP_TOKEN', '')[/\S+/] || 'local')
        result = client.request(method, path, 5, body: body)
        raise Timeout::Error, 'execution expired' unless result
        raise result.error if result.is_a?(Client::Failure)

        result
      end

      private

      def server(agent)
        raise ArgumentError, 'HTTPS is not supported here: set DISCOVERY_HTTP_ADDR to an HTTP address' if agent.match?(%r{\Ahttps://}i)

        Http.server(agent) || raise(ArgumentError, 'the address is invalid: set DISCOVERY_HTTP_ADDR to HOST:PORT')
      end
    end
  end
end
