# frozen_string_literal: true

# The source of this file is in puppet-module. The other modules have generated copies; see CONTRIBUTING.md.

require 'ipaddr'

module PuppetX
  module Discovery
    # What the function `discovery::endpoints` and the Hiera backend share: their options, the endpoints of a service, and
    # the requests of a catalog. It needs {Client}.
    #
    # A waiting catalog occupies one of the few JRuby instances of a Puppet server. So the process remembers an outage that
    # outlasted the timeout, and further catalogs do not wait for the same outage again.
    #
    # @api private
    class Lookup
      # The forms of options: how a message describes them, and which values have them.
      STRING = ['a non-empty string', ->(value) { value.is_a?(String) && !value.empty? }].freeze
      BOOLEAN = ['true or false', ->(value) { [true, false].include?(value) }].freeze
      COUNT = ['a whole number, 0 or more', ->(value) { value.is_a?(Integer) && value >= 0 }].freeze
      PATH = ['an absolute path', ->(value) { value.is_a?(String) && value.start_with?('/') }].freeze
      TIMEOUT = ['a number of seconds, more than 0 and at most 30',
                 ->(value) { value.is_a?(Numeric) && value.positive? && value <= 30 }].freeze
      CONNECTION = {
        'address' => ['an IP address, because host names are not resolved', ->(value) { literal?(value) }],
        'port' => ['a number from 1 to 65535', ->(value) { value.is_a?(Integer) && value.between?(1, 65_535) }],
        'token' => ['a string', ->(_value) { true }], # The client checks it without showing it.
        'token_file' => PATH,
        'tls' => ["true, false or 'puppet'", ->(value) { [true, false, 'puppet'].include?(value) }],
        'tls_server_name' => STRING, 'ca_file' => PATH, 'crl_file' => PATH, 'cert_file' => PATH, 'key_file' => PATH
      }.freeze

      # The time for a request to an agent that is known to stall.
      SLOW_SECONDS = 1.0

      # The longest answer. 5,000 instances take 1 MB, but 27 MB from an agent that ignores `brief`, as 0.6.0 and Consul do.
      MAX_BYTES = 32 << 20

      # @!attribute response
      #   the last result of {Client#request}; nil if there was none in time
      # @!attribute problem
      #   the end of a sentence that begins with "the agent"; nil for a complete answer, even if it says that something is missing
      # @!attribute kind
      #   the kind of the problem: `:outage`, `:denied`, or `:invalid` if a running agent would give no better answer later
      Result = Struct.new(:response, :problem, :kind)

      # Returns why the value of an option is refused, or nil.
      def self.complaint(name, value, (form, fits))
        return if fits.call(value)

        # Users write a token or a key in place of its file, and a URL with a login as the address.
        shown = name.end_with?('_file') || value.inspect.include?('@') ? '<hidden>' : value.inspect
        "is #{shown}, which is invalid: use #{form}"
      end

      def self.literal?(value)
        value.is_a?(String) && !value.include?('/') && IPAddr.new(value).is_a?(IPAddr)
      rescue IPAddr::Error
        false
      end

      # The machine of a catalog. A deferred call and a plan have none; they ask for the machine on which they run.
      def self.certname(scope)
        scope.compiler.respond_to?(:node) ? scope.compiler.node.name.to_s : ''
      end

      # An agent that knows `in-dns` gives it priority over `passing`; older ones ignore it. With `cached`, the agent answers
      # for an unreachable datacenter, as its DNS does.
      #
      # @param passing the option of that name; nil for the instances that DNS answers
      # @param absent whether the list has all instances, also those whose machines are shut down
      def self.health_path(service, datacenter, tag, passing, absent)
        escape = ->(text) { Client.escape(text.encode(Encoding::UTF_8)) }
        query = { 'dc' => datacenter, 'tag' => tag }.compact.map { |name, value| "#{name}=#{escape.call(value)}" }
        selection = absent ? %w[include-absent] : { nil => %w[passing in-dns], true => %w[passing], false => [] }.fetch(passing)
        "/v1/health/service/#{escape.call(service)}?#{[*query, *selection, 'brief', *('cached' if datacenter)].join('&')}"
      end

      # Returns the warning for an answer from the agent's memory that is not current, or nil.
      def self.age(answer)
        return unless answer.head['X-Consul-KnownLeader'] == 'false'

        'the datacenter is unreachable or has no leader, so the endpoints are those of ' \
          "#{answer.head['X-Consul-LastContact'].to_i / 1000} s ago: run 'discovery operator datacenters'"
      end

      # Returns the sorted endpoints in the parsed answer for a {health_path}; nil if it has another form.
      def self.endpoints(entries)
        return unless entries.is_a?(Array) && entries.all? { |entry| entry.is_a?(Hash) && entry.values_at('Node', 'Service').all?(Hash) }

        found = entries.map do |entry|
          node, service = entry.values_at('Node', 'Service')
          own = service['Address'].to_s
          { 'node' => node['Node'], 'address' => own.empty? ? node['Address'] : own, 'port' => service['Port'],
            'id' => service['ID'], 'tags' => service['Tags'] || [], 'datacenter' => node['Datacenter'] }
        end
        # Strings compare several times faster than lists.
        found.sort_by { |endpoint| endpoint.values_at('datacenter', 'node', 'id').join("\0") }
      end

      # @param memory the instance variable of `Puppet` that has the outages; each environment loads this class again
      # @param source the address and port of the agent, and the datacenter or nil
      # @param timeout the waiting time of a whole catalog, in seconds
      def initialize(client, memory, source, timeout)
        @client = client
        @memory = memory
        @id = [*source, timeout]
        @timeout = timeout
      end

      # Sends a request, and repeats it while the agent restarts or has no leader.
      #
      # @param waited how much of the timeout the catalog has used
      # @return [Result]
      def get(path, waited = 0)
        outage = outages.fetch(@id, {})
        limit = outage[:slow] ? [@timeout, SLOW_SECONDS].min : @timeout
        seconds = [limit, @timeout - waited].min
        # The pause is short, because a restart takes about a second and a refused connection costs almost nothing.
        last, attempts = @client.repeat('GET', path, seconds, pause: 0.1, limit: MAX_BYTES) { |each| !known?(each, outage) }
        if last && !last.transient?
          remember(nil)
        elsif attempts.positive? && !outage[:slow]
          # A slow outage is not renewed, so that an agent that is only busy gets the whole timeout again.
          remember(failure: last && result(last).problem, slow: !known?(last, outage) && seconds.fdiv(attempts) > SLOW_SECONDS)
        end
        last ? result(last) : silence(limit, outage)
      end

      private

      # An agent holds a request for seconds while it waits for a leader, so a short attempt cannot learn the cause.
      def silence(limit, outage)
        cause = outage[:failure] if outage[:slow]
        Result.new(nil, cause ? "#{cause} less than a minute ago, and has not answered since" : "did not answer within #{limit} s", :outage)
      end

      def result(response)
        if response.is_a?(Client::Failure)
          return Result.new(response, response.problem, response.error.is_a?(Http::TooLong) ? :invalid : :outage)
        end
        return Result.new(response, "denied access (#{response.excerpt})", :denied) if response.status == 403
        return Result.new(response, 'denied access', :denied) if response.hidden?
        return Result.new(response, 'denied access to a part of the answer', :denied) if response.filtered?
        return Result.new(response) if response.status == 200 || response.missing?

        Result.new(response, response.problem(200), response.transient? || response.status >= 500 ? :outage : :invalid)
      end

      # The cause of a lost datacenter names the server that was tried last, and so changes during one outage.
      def known?(response, outage)
        response && [result(response).problem, outage[:failure]].uniq { |text| text&.sub(/(No path to datacenter).*/m, '\1') }.size == 1
      end

      def outages
        (Puppet.instance_variable_get(@memory) || {}).select { |_id, outage| Client.now < outage[:until] }
      end

      # The hash is replaced and never changed, because catalogs may be compiled by several threads.
      def remember(outage)
        others = outages.reject { |other, _outage| other == @id }
        # A minute: a server that compiles fewer catalogs has the time to wait.
        Puppet.instance_variable_set(@memory, outage ? others.merge(@id => outage.merge(until: Client.now + 60)) : others)
      end
    end
  end
end
