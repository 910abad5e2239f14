# frozen_string_literal: true

require 'timeout'

module PuppetX
  module Discovery
    # The requests of the report processors, which extend this module. It needs {Http}.
    #
    # @api private
    module ReportClient
      def agent_address
        address = ENV.fetch('DISCOVERY_HTTP_ADDR', '').strip
        address.empty? ? '127.0.0.1:8500' : address
      end

      def escape(text)
        Http.escape(text)
      end

      # Returns the answer to a single attempt, or raises why there is none.
      def request(agent, method, path, body = nil)
        client = Http.new(*server(agent), token: ENV.fetch('DISCOVERY_HTTP_TOKEN', '')[/\S+/] || 'local')
        result = client.request(method, path, 5, body: body)
        raise Timeout::Error, 'execution expired' unless result
        raise result.error if result.is_a?(Http::Failure)

        result
      end

      private

      # Returns host and port of a URL, which may lack its scheme, as in the agent's command.
      def server(agent)
        raise ArgumentError, 'HTTPS is not supported here: set DISCOVERY_HTTP_ADDR to an HTTP address' if agent.match?(%r{\Ahttps://}i)

        url = %r{\A(?:http://)?(?:[^/?#]*@)?(?:\[([^\]]+)\]|([^:/?#\[\]\s]+))(?::(\d*))?(?:[/?#].*)?\z}i
        ip, name, port = agent.match(url)&.captures
        raise ArgumentError, 'the address is invalid: set DISCOVERY_HTTP_ADDR to HOST:PORT' unless ip || name

        [ip || name, port.to_s.empty? ? 80 : port.to_i]
      end
    end
  end
end
