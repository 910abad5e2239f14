# frozen_string_literal: true

# The source of this file is in puppet-module. The other modules have generated copies; see CONTRIBUTING.md.

module PuppetX
  module Discovery
    # Adds to {Http} what Puppet's clients of an agent need: tokens, host names, HTTPS, repetition, and the meaning of results.
    #
    # A caller loads {Http} first, and {Tls} if it uses HTTPS, because {Isolated} cannot follow a `require`.
    #
    # @api private
    class Client < Http
      # A complete answer with any status.
      Answer = Struct.new(:head, :body) do
        def status
          head.code.to_i
        end

        # Whether the agent says that it has omitted what the client may not read.
        def filtered?
          head['X-Consul-Results-Filtered-By-ACLs'] == 'true'
        end

        # Whether the client's permissions leave the answer empty, whatever exists.
        def hidden?
          head['X-Discovery-Hidden-By-ACLs'] == 'true'
        end

        # Agents send an index with keys, even with missing ones. A 404 without it comes from another program.
        def indexed?
          head.key?('X-Consul-Index')
        end

        # Whether the key or the service does not exist.
        def missing?
          status == 404 && indexed?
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
      Failure = Struct.new(:error) do
        def transient?
          case error
          when Http::TooLong, *Http::MALFORMED then false
          # A connection also breaks when the agent stops.
          when OpenSSL::SSL::SSLError then error.message.match?(/\beof\b|SYSCALL|reset|closed/i)
          else true
          end
        end

        # The end of a sentence that begins with "the agent".
        def problem
          case error
          when Http::TooLong then error.message
          when OpenSSL::SSL::SSLError
            "failed the TLS handshake (#{error.message}; check port, tls_server_name, ca_file and cert_file)"
          # The message of the class alone; Net::HTTP adds the address to that of the exception.
          else "did not answer (#{(error.is_a?(SystemCallError) ? error.class.new : error).message})"
          end
        end
      end

      # Returns the token of the options `token` and `token_file`, or nil. Raises ArgumentError if it is unusable.
      #
      # @param name how a message names the option `token`
      # @param user how it names the user who reads the file
      def self.token(options, name, user = 'the user that runs Puppet')
        file = options['token_file']
        # 4 KiB; a token has 36 characters.
        token = file ? File.binread(file, 4096).to_s : options['token']
        return if token.nil?

        token = token.unwrap if token.respond_to?(:unwrap)
        return token.strip if token.is_a?(String) && token.b.match?(/\A\s*[!-~]+\s*\z/)

        raise ArgumentError, "#{file || name} has no valid token: use the secret of one token"
      rescue SystemCallError => e
        raise ArgumentError, "the token_file #{file} cannot be read (#{e.class.new.message}): give read access to #{user}"
      end

      # Returns a text as one segment of a path, or as a value in a query.
      def self.escape(text)
        text.b.gsub(/[^A-Za-z0-9._~-]/n) { |byte| format('%%%02X', byte.ord) }
      end

      def self.now
        Process.clock_gettime(Process::CLOCK_MONOTONIC)
      end

      # @param tls [Tls, nil] nil for plain HTTP
      # @param certname [String, nil] the machine that the agent lists as the consumer of a service
      def initialize(address, port, token: nil, tls: nil, certname: nil)
        super(address, port, { 'X-Consul-Token' => token, 'User-Agent' => certname && "discovery-puppet/#{Client.escape(certname)}" })
        @tls = tls
      end

      # Sends a request once, with the options of {Http#fetch}.
      #
      # @return [Answer, Failure, nil] nil if the request has not ended in time
      def request(method, path, seconds, **options)
        head, body = fetch(method, path, seconds, **options)
        Answer.new(head, body) if head
      rescue *ERRORS, OpenSSL::SSL::SSLError => e
        Failure.new(e)
      end

      # Repeats an idempotent request while its result is transient, time is left, and the block is true for that result.
      #
      # @param pause the seconds between two attempts
      # @return [Array] the last result of {#request} that is not nil, if any, and the number of attempts
      def repeat(method, path, seconds, pause:, **options)
        deadline = Client.now + seconds
        result = nil
        attempts = 0
        while (left = deadline - Client.now).positive?
          attempts += 1
          result = request(method, path, left, **options) || result
          break unless result&.transient? && yield(result) && deadline - Client.now > pause

          sleep(pause)
        end
        [result, attempts]
      end

      private

      # An IP address never reaches the resolver, which is unreliable in a Puppet server.
      def addresses
        @address.match?(/:|\A[\d.]+\z/) ? [@address] : Addrinfo.getaddrinfo(@address, @port, nil, :STREAM).map(&:ip_address).uniq
      end

      # Net::HTTP would spend all the time on a first address that drops packets, so each gets a share.
      def connect(seconds, candidates = addresses)
        first, *others = candidates
        deadline = Client.now + seconds
        http = limited(@tls ? @tls.connection(@address, @port) : Net::HTTP.new(@address, @port, nil), seconds)
        # Debian 12's Puppet server lacks ipaddr=. It connects to `address`, and verifies the name given to `new`.
        http.respond_to?(:ipaddr=) ? http.ipaddr = first : http.define_singleton_method(:address) { first }
        http.open_timeout = seconds.fdiv(candidates.size) if others.any?
        http.start
      rescue Timeout::Error, SystemCallError
        raise if others.empty? || Client.now >= deadline

        connect(deadline - Client.now, others)
      end
    end
  end
end
