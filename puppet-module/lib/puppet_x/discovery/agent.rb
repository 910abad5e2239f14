# frozen_string_literal: true

require 'json'
require_relative 'http'
require_relative 'client'
require_relative 'tls'

module PuppetX
  module Discovery
    # The HTTP API of an agent, for the resources of one Puppet run. A request is repeated while the agent
    # starts or has no leader, so it must be idempotent. No message contains a token or the body of a request.
    #
    # @api private
    class Agent
      # An answer that is longer than its caller allows.
      class TooLong < Puppet::Error; end

      # Seconds between two attempts; an agent starts in about one.
      PAUSE = 0.2

      # @param options the parameters of a resource, by their names as strings
      # @param outages the failures that have outlasted a timeout in this run, which all its agents share
      def initialize(options, outages)
        tls = Tls.new(options) if options['tls']
        @address = options['address'].delete('[]')
        @port = options.fetch('port', tls ? 8501 : 8500)
        @timeout, @datacenter = options.values_at('timeout', 'datacenter')
        @client = Client.new(@address, @port, token: Client.token(options, 'the parameter token'), tls: tls)
        @outages = outages
      rescue ArgumentError => e
        raise Puppet::Error, e.message
      end

      # Returns the answer, whose status is one of `expected`; raises Puppet::Error otherwise.
      #
      # @param limit the most bytes of the answer; by default eight times the longest value
      def request(method, path, expected, body: nil, limit: 4 << 20)
        path += "#{path.include?('?') ? '&' : '?'}dc=#{Agent.escape(@datacenter)}" if @datacenter
        Puppet.debug("discovery_key_value: #{method} #{path}")
        answer = repeat(method, path, body: body, limit: limit)
        return answer if expected.include?(answer.status)

        raise answer.status == 403 ? denial(answer.body) : error(answer.problem)
      end

      def json(answer)
        JSON.parse(answer.body)
      rescue JSON::ParserError
        raise unexpected
      end

      def error(problem)
        Puppet::Error.new("the agent at #{@address}:#{@port} #{problem}")
      end

      def unexpected
        error("sent an unexpected response: correct the parameters 'address' and 'port'")
      end

      def denial(text)
        error("denied access (#{text.scrub[0, 1000].strip}): give this machine a discovery::policy with write_keys on the servers, " \
              "or, if acl.enabled is true, set 'token' or 'token_file'")
      end

      # The slashes of a key stay.
      def self.escape(text)
        Client.escape(text).gsub('%2F', '/')
      end

      def inspect
        self.class.name
      end

      private

      # A run waits once for an outage, whatever the number of its keys: after that, it only looks whether the agent is back.
      def repeat(method, path, **options)
        id = [@address, @port, @datacenter]
        known = @outages[id]
        result, = @client.repeat(method, path, @timeout, pause: PAUSE, **options) { !known } unless known && known[:stalled]
        return answer_of(result, options[:limit]).tap { @outages.delete(id) } if result && !result.transient?

        failure = result&.problem || (known ? known[:failure] : "did not answer within #{@timeout} s")
        @outages[id] = { failure: failure, stalled: result.nil? }
        raise error("#{failure}: run 'discovery info' on its machine, or raise the parameter 'timeout'")
      end

      def answer_of(result, limit)
        return result if result.is_a?(Client::Answer)

        case result.error
        when Http::TooLong then raise TooLong, error("sent more than #{limit >> 20} MiB: use a smaller folder").message
        when *Http::MALFORMED then raise unexpected
        else raise error(result.problem)
        end
      end
    end
  end
end
