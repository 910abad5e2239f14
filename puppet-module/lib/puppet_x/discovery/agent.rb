# frozen_string_literal: true

require 'json'
require 'net/http'
require 'timeout'
require_relative 'tls'

module PuppetX
  module Discovery
    # The HTTP API of an agent, for the resources of one Puppet run. A request is repeated while the agent
    # starts or has no leader, so it must be idempotent. No message contains a token or the body of a request.
    #
    # @api private
    class Agent
      # Seconds between two attempts; an agent starts in about one.
      PAUSE = 0.2

      # An answer that is longer than its caller allows.
      class TooLong < Puppet::Error; end

      # `filtered`: whether the agent says that it has omitted what the client may not read.
      # `of_keys`: whether the answer has the index that agents send with keys, even with missing ones.
      Answer = Struct.new(:status, :body, :filtered, :of_keys)

      # @param options the parameters of a resource, by their names as strings
      # @param outages the failures that have outlasted a timeout in this run, which all its agents share
      def initialize(options, outages)
        @tls = Tls.new(options) if options['tls']
        @address = options['address'].delete('[]')
        @port = options.fetch('port', @tls ? 8501 : 8500)
        @timeout, @datacenter = options.values_at('timeout', 'datacenter')
        # Compressed answers could expand without limit.
        @headers = { 'Accept-Encoding' => 'identity', 'X-Consul-Token' => token(options) }.compact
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
        answer = repeat { attempt(method, path, body, limit) }
        return answer if expected.include?(answer.status)

        raise answer.status == 403 ? denial(answer.body) : error(status(answer))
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
        error('sent an unexpected response: correct address and port')
      end

      def denial(text)
        error("denied access (#{text.scrub[0, 400].strip}): give this host a discovery::policy with write_keys on the servers, " \
              'or with acl.enabled set token or token_file')
      end

      def self.escape(text)
        text.b.gsub(%r{[^A-Za-z0-9._~/-]}n) { |byte| format('%%%02X', byte.ord) }
      end

      def inspect
        self.class.name
      end

      private

      def token(options)
        file = options['token_file']
        # 4 KiB; a token has 36 characters.
        token = file ? File.binread(file, 4096).to_s : options['token']
        return token&.strip if token.nil? || token.b.match?(/\A\s*[!-~]+\s*\z/)

        raise ArgumentError, "#{file || 'the parameter token'} has no valid token: use the secret of one token"
      rescue SystemCallError => e
        raise ArgumentError, "the token_file #{file} cannot be read (#{e.class.new.message}): give read access to the user that runs Puppet"
      end

      # The block returns an answer, or the text of a transient failure. A run waits once for an outage,
      # whatever the number of its keys: after that, it only looks whether the agent is back.
      def repeat(&attempt)
        id = [@address, @port, @datacenter]
        known = @outages[id]
        failure = known ? known[:failure] : "did not answer within #{@timeout} s"
        result = known && known[:stalled] ? nil : attempts(known, &attempt)
        return result.tap { @outages.delete(id) } if result.is_a?(Answer)

        @outages[id] = { failure: result || failure, stalled: result.nil? }
        raise error("#{result || failure}: run 'discovery info' on its host, or raise timeout")
      end

      # Returns the last result; nil if no attempt has ended in time.
      def attempts(once)
        result = nil
        # The timeouts of Net::HTTP apply to single reads, so they do not end an answer that comes byte by byte.
        Timeout.timeout(@timeout) do
          sleep(PAUSE) until (result = yield).is_a?(Answer) || once
        end
        result
      rescue Timeout::Error
        result unless once
      end

      def attempt(method, path, body, limit)
        answer = exchange(method, path, body, limit)
        # An agent knows other datacenters only after it has reached its servers.
        transient = [429, 500, 503].include?(answer.status) || (answer.status != 200 && answer.body.start_with?('No path to datacenter'))
        transient ? status(answer) : answer
      rescue SystemCallError => e
        # The message of the class alone; Net::HTTP adds the address to that of the exception.
        "did not answer (#{e.class.new.message})"
      rescue IOError, SocketError => e
        "did not answer (#{e.message})"
      rescue Net::ProtocolError, Net::HTTPBadResponse, Net::HTTPHeaderSyntaxError
        raise unexpected
      rescue OpenSSL::SSL::SSLError => e
        Tls.transient?(e) ? Tls.failure(e) : raise(error(Tls.failure(e)))
      end

      def exchange(method, path, body, limit)
        http = @tls ? @tls.connection(@address, @port) : Net::HTTP.new(@address, @port, nil)
        http.open_timeout = http.read_timeout = http.write_timeout = @timeout + 1
        http.max_retries = 0
        headers = body ? @headers.merge('Content-Type' => 'application/octet-stream') : @headers
        text = nil
        answer = http.start do
          http.request(Net::HTTPGenericRequest.new(method, !body.nil?, true, path, headers), body) { |head| text = read(head, limit) }
        end
        Answer.new(answer.code.to_i, text, answer['X-Consul-Results-Filtered-By-ACLs'] == 'true', answer.key?('X-Consul-Index'))
      end

      def read(answer, limit)
        text = String.new
        answer.read_body do |part|
          text << part
          raise TooLong, error("sent more than #{limit >> 20} MiB: use a smaller folder").message if text.bytesize > limit
        end
        # Net::HTTP accepts a body that is shorter than its Content-Length.
        raise EOFError, 'the response is incomplete' if answer.content_length && text.bytesize < answer.content_length

        text.force_encoding(Encoding::UTF_8)
      end

      def status(answer)
        "answered with status #{answer.status} (#{answer.body.scrub[0, 400].strip})"
      end
    end
  end
end
