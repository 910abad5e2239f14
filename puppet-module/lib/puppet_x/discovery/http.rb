# frozen_string_literal: true

require 'net/http'
require 'puppet'
require 'timeout'

module PuppetX
  module Discovery
    # The module's HTTP client. It uses no proxy, follows no redirect, and accepts no compression, which could expand
    # without limit. No message contains the token or the body of a request.
    #
    # A caller that uses HTTPS loads {Tls} itself, because {Isolated} cannot follow a `require`.
    #
    # @api private
    class Http
      # An answer that is longer than its caller allows.
      class TooLong < Puppet::Error; end

      # An answer that access control has refused or reduced.
      class Denied < Puppet::Error; end

      # A complete answer with any status.
      class Answer
        attr_reader :status, :body

        def initialize(head, body)
          @head = head
          @status = head.code.to_i
          @body = body
        end

        # Whether the agent says that it has omitted what the client may not read.
        def filtered?
          @head['X-Consul-Results-Filtered-By-ACLs'] == 'true'
        end

        # Whether the client's permissions leave the answer empty, whatever exists.
        def hidden?
          @head['X-Discovery-Hidden-By-ACLs'] == 'true'
        end

        # The age in seconds of an answer that no leader confirms; nil if it is current.
        def age
          @head['X-Consul-LastContact'].to_i / 1000 if @head['X-Consul-KnownLeader'] == 'false'
        end

        # Agents send an index with keys, even with missing ones.
        def indexed?
          @head.key?('X-Consul-Index')
        end

        # An agent knows other datacenters only after it has reached its servers.
        def transient?
          [429, 500, 503].include?(status) || (status != 200 && body.start_with?('No path to datacenter'))
        end

        def excerpt(length = 400)
          body.scrub[0, length].strip
        end

        # The end of a sentence that begins with "the agent".
        def problem(length = 400)
          "answered with status #{status} (#{excerpt(length)})"
        end
      end

      # A request that has ended without an answer.
      class Failure
        attr_reader :error

        def initialize(error)
          @error = error
        end

        # Whether the other side does not speak HTTP.
        def malformed?
          [Net::ProtocolError, Net::HTTPBadResponse, Net::HTTPHeaderSyntaxError].any? { |type| error.is_a?(type) }
        end

        def transient?
          error.is_a?(OpenSSL::SSL::SSLError) ? Tls.transient?(error) : !malformed?
        end

        # The end of a sentence that begins with "the agent".
        def problem
          return Tls.failure(error) if error.is_a?(OpenSSL::SSL::SSLError)

          # The message of the class alone; Net::HTTP adds the address to that of the exception.
          "did not answer (#{(error.is_a?(SystemCallError) ? error.class.new : error).message})"
        end
      end

      # Returns the token of the options `token` and `token_file`, or nil. Raises ArgumentError if it is unusable.
      #
      # @param name how a message names the option `token`
      def self.token(options, name)
        file = options['token_file']
        # 4 KiB; a token has 36 characters.
        token = file ? File.binread(file, 4096).to_s : options['token']
        return if token.nil?

        token = token.unwrap if token.respond_to?(:unwrap)
        return token.strip if token.is_a?(String) && token.b.match?(/\A\s*[!-~]+\s*\z/)

        raise ArgumentError, "#{file || name} has no valid token: use the secret of one token"
      rescue SystemCallError => e
        raise ArgumentError, "the token_file #{file} cannot be read (#{e.class.new.message}): give read access to the user that runs Puppet"
      end

      # Returns a text as one segment of a path, or as a value in a query.
      def self.escape(text)
        text.b.gsub(/[^A-Za-z0-9._~-]/n) { |byte| format('%%%02X', byte.ord) }
      end

      # @param tls [Tls, nil] nil for plain HTTP
      # @param certname [String, nil] the machine that the agent lists as the consumer of a service
      def initialize(address, port, token: nil, tls: nil, certname: nil)
        @address = address.delete('[]')
        @port = port
        @headers = { 'Accept-Encoding' => 'identity', 'X-Consul-Token' => token }.compact
        @headers['User-Agent'] = "discovery-puppet/#{Http.escape(certname)}" if certname
        @tls = tls
      end

      # Sends a request once.
      #
      # The timeouts of Net::HTTP apply to single reads, so they do not end an answer that comes byte by byte. On JRuby,
      # Timeout.timeout may raise after its block has ended, which fails the catalog. So the request has its own thread.
      #
      # @param limit the most bytes of the answer, or nil; a longer one raises {TooLong}
      # @return [Answer, Failure, nil] nil if the request has not ended in time
      def request(method, path, seconds, body: nil, limit: nil)
        thread = Thread.new do
          Thread.current.report_on_exception = false
          exchange(method, path, seconds, body, limit)
        end
        thread.value if thread.join(seconds)
      ensure
        thread&.kill
      end

      # Repeats an idempotent request while its result is transient, time is left, and the block is true for that result.
      #
      # @param pause the seconds between two attempts
      # @return [Array] the last result of {#request} that is not nil, if any, and the number of attempts
      def repeat(method, path, seconds, pause:, **options)
        deadline = now + seconds
        result = nil
        attempts = 0
        while (left = deadline - now).positive?
          attempts += 1
          result = request(method, path, left, **options) || result
          break unless result&.transient? && yield(result) && deadline - now > pause

          sleep(pause)
        end
        [result, attempts]
      end

      def inspect
        self.class.name
      end

      private

      def exchange(method, path, seconds, body, limit)
        headers = body ? @headers.merge('Content-Type' => 'application/octet-stream') : @headers
        request = Net::HTTPGenericRequest.new(method, !body.nil?, true, path, headers)
        answer = nil
        http = connect(addresses, seconds)
        http.request(request, body) { |head| answer = Answer.new(head, read(head, limit)) }
        answer
      rescue Timeout::Error
        nil
      rescue SystemCallError, IOError, SocketError, OpenSSL::SSL::SSLError,
             Net::ProtocolError, Net::HTTPBadResponse, Net::HTTPHeaderSyntaxError => e
        Failure.new(e)
      ensure
        http.finish if http&.started?
      end

      # An IP address never reaches the resolver, which is unreliable in a Puppet server.
      def addresses
        return [@address] if @address.match?(/:|\A[\d.]+\z/)

        Addrinfo.getaddrinfo(@address, @port, nil, :STREAM).map(&:ip_address).uniq
      end

      # Net::HTTP would spend all the time on a first address that drops packets, so each gets a share.
      def connect(candidates, seconds)
        first, *others = candidates
        deadline = now + seconds
        http = connection(first, seconds)
        http.open_timeout = seconds.fdiv(candidates.size) if others.any?
        http.start
      rescue Timeout::Error, SystemCallError
        raise if others.empty? || now >= deadline

        connect(others, deadline - now)
      end

      def connection(address, seconds)
        http = @tls ? @tls.connection(@address, @port) : Net::HTTP.new(@address, @port, nil)
        # Debian 12's Puppet server lacks ipaddr=. It connects to `address`, and verifies the name given to `new`.
        http.respond_to?(:ipaddr=) ? http.ipaddr = address : http.define_singleton_method(:address) { address }
        http.open_timeout = http.read_timeout = http.write_timeout = seconds + 1
        http.max_retries = 0
        http
      end

      def read(head, limit)
        body = String.new
        head.read_body do |part|
          body << part
          raise TooLong, "sent more than #{limit} bytes" if limit && body.bytesize > limit
        end
        # Net::HTTP accepts a body that is shorter than its Content-Length.
        raise EOFError, 'the response is incomplete' if head.content_length && body.bytesize < head.content_length

        body.force_encoding(Encoding::UTF_8)
      end

      def now
        Process.clock_gettime(Process::CLOCK_MONOTONIC)
      end
    end
  end
end
