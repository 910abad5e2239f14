# frozen_string_literal: true

# The source of this file is in puppet-module. The other modules have generated copies; see CONTRIBUTING.md.

require 'net/http'
require 'timeout'

module PuppetX
  module Discovery
    # Sends single requests to an IP address. It uses no proxy, follows no redirect, and accepts no compression, which could
    # expand without limit. No message contains a header or the body of a request. It works without Puppet, as facts must.
    #
    # @api private
    class Http
      # An answer that is longer than its caller allows.
      class TooLong < IOError; end

      # The other side does not speak HTTP.
      MALFORMED = [Net::ProtocolError, Net::HTTPBadResponse, Net::HTTPHeaderSyntaxError].freeze
      ERRORS = [SystemCallError, IOError, SocketError, *MALFORMED].freeze

      # A URL as in the agent's command, which may lack its scheme.
      URL = %r{\A(?:http://)?(?:[^/?#]*@)?(?:\[([^\]]+)\]|([^:/?#\[\]\s]+))(?::(\d*))?(?:[/?#].*)?\z}i.freeze

      # Returns the host and port of a URL; nil if it is invalid, or for HTTPS.
      def self.server(url)
        ip, name, port = url.match(URL)&.captures
        [ip || name, port.to_s.empty? ? 80 : port.to_i] if ip || name
      end

      # Whether the other side has accepted a connection.
      attr_reader :connected

      def initialize(address, port, headers)
        @address = address.delete('[]')
        @port = port
        @headers = headers.compact.merge('Accept-Encoding' => 'identity')
      end

      # Returns the head and the text of the answer, or nil if the request has not ended in time. Raises one of {ERRORS}.
      #
      # The timeouts of Net::HTTP apply to single reads, so they do not end an answer that comes byte by byte. On JRuby,
      # Timeout.timeout may raise after its block has ended, which fails the catalog. So the request has its own thread.
      #
      # @param limit the most bytes of the answer, or nil
      def fetch(method, path, seconds, body: nil, limit: nil)
        thread = Thread.new do
          Thread.current.report_on_exception = false
          exchange(method, path, seconds, body, limit)
        end
        thread.value if thread.join(seconds)
      ensure
        thread&.kill
      end

      def inspect
        self.class.name
      end

      private

      def exchange(method, path, seconds, body, limit)
        headers = body ? @headers.merge('Content-Type' => 'application/octet-stream') : @headers
        request = Net::HTTPGenericRequest.new(method, !body.nil?, true, path, headers)
        text = nil
        http = connect(seconds)
        @connected = true
        [http.request(request, body) { |head| text = read(head, limit) }, text]
      rescue Timeout::Error
        nil
      ensure
        http.finish if http&.started?
      end

      def connect(seconds)
        limited(Net::HTTP.new(@address, @port, nil), seconds).start
      end

      def limited(http, seconds)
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
    end
  end
end
