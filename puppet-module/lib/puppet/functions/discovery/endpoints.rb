# frozen_string_literal: true

require 'ipaddr'
require 'json'
require 'shellwords'
require_relative '../../../puppet_x/discovery/isolated'

# @summary Returns the endpoints of a service, as reported by the agent on this machine.
#
# The function asks the agent on the Puppet server or, in a `Deferred`, the agent on the node during its
# run. The list is sorted, so that the same endpoints give the same catalog. The address is that of the
# instance, or else that of its node.
#
# The request is repeated while the agent restarts or has no leader. One call takes at most `timeout`,
# even if the agent answers byte by byte. After that, further calls do not wait for the same outage
# again. With the option `default`, a failure causes a warning, and the function returns the default;
# without it, a failure fails the catalog. `on_error` overrides this. Denied access is a failure, and so
# is a list from which the agent omitted instances.
#
# Use healthy instances, the default, for decisions. Use `include_absent => true` for lists that are written
# into files: declared instances change with the configuration, but healthy ones change at any time.
#
# All options are optional:
#
# * `passing`: whether only instances whose checks all pass are returned; default `true`, unless `include_absent` is set
# * `include_absent`: whether all instances are returned, also those whose machines are shut down. This list
#   never comes from the agent's cache
# * `tag`: only instances with this tag
# * `datacenter`, or `dc`: the datacenter of the service; default that of the agent. If you set this option and use no
#   token, the agent answers from its cache, even while that datacenter is unreachable; a warning then gives the age
# * `min`: the catalog fails if the agent reports fewer endpoints
# * `default`: the value if the agent does not answer, for instance in the run that installs it
# * `on_error`: `'fail'` fails the catalog, and `'default'` returns the option `default`. If that option is missing,
#   `'default'` returns `[]`, or fails if `min` is set
# * `timeout`: seconds, more than 0 and at most 30; default 30
# * `address` and `port` of the agent, an IP address and a number; default `127.0.0.1` and `8500`
# * `token` or `token_file`: the ACL token or the path of a file that contains it, if the agent has `acl.enabled`;
#   with the token `local`, the permissions of the local user apply instead
# * `tls`: `true` for HTTPS, by default on port 8501; `'puppet'` for HTTPS with the authority, revocation
#   lists, certificate and key of Puppet
# * `ca_file`, `crl_file`, `cert_file`, `key_file`: PEM files for `tls`; without `ca_file`, `tls => true` trusts
#   the authorities of the system
# * `tls_server_name`: the name in the agent's certificate; default `address`, or with `'puppet'` the certname
#
# The section "Unit tests" of docs/operate/puppet.md shows how rspec-puppet tests of your own classes replace the function.
#
# @example on the server
#   discovery::endpoints('db', { 'tag' => 'primary', 'default' => [] })
#
# @example on the node, during its run
#   Deferred('discovery::endpoints', ['db', { 'default' => [] }])
Puppet::Functions.create_function(:'discovery::endpoints', Puppet::Functions::InternalFunction) do
  # Nodes receive this file without the data types of the module, so only Puppet's own types are used.

  # @param name the name of the service
  # @param options see above; the key `default` may be written without quotes
  # @return [Any] hashes with `node`, `address`, `port`, `id`, `tags`, `datacenter`; or the default
  dispatch :endpoints do
    scope_param
    param 'Pattern[/\A\S(.*\S)?\z/]', :name
    optional_param 'Hash[Variant[Default, String[1]], Any]', :options
  end

  loaded = PuppetX::Discovery::Isolated.load("#{__dir__}/../../..", 'http', 'tls')
  define_method(:library) { loaded }

  def endpoints(scope, name, options = {})
    settings = validated(options)
    settings['client'] = client(settings, certname(scope))
    begin
      found = instances(JSON.parse(ask(scope, name, settings)))
    rescue JSON::ParserError
      return failed(name, settings, 'sent a response that is not JSON')
    rescue Puppet::Error => e
      remedy = "grant read access to the service and its nodes in a policy, or set the option 'token'"
      return failed(name, settings, e.message, (remedy if e.is_a?(library::Http::Denied)))
    end
    at_least(name, settings, found)
  end

  def at_least(name, settings, found)
    return found if found.size >= settings.fetch('min', 0)

    raise Puppet::Error, "discovery::endpoints('#{name}'): the service has #{found.size} #{'healthy ' if settings['passing']}" \
                         "endpoint#{'s' unless found.size == 1}, fewer than the minimum of #{settings['min']}: " \
                         "lower 'min', or find the cause with: discovery why #{Shellwords.escape(name)}"
  end

  def validated(options)
    # `default` without quotes is not a string in Puppet code; it is accepted as one.
    given = options.map { |key, value| [key == :default ? 'default' : key, value] }.to_h
    given['on_error'] = 'default' if given['on_error'] == :default
    given.each do |key, value|
      form, fits = forms.fetch(key) do
        raise ArgumentError, "discovery::endpoints: unknown option '#{key}': use one of #{forms.keys.join(', ')}"
      end
      next if fits.call(value)

      # Users write a token or a key in place of its file, and a URL with a login as the address.
      shown = key.end_with?('_file') || value.inspect.include?('@') ? '<hidden>' : value.inspect
      raise ArgumentError, "discovery::endpoints: the option '#{key}' is #{shown}, which is invalid: " \
                           "use #{form}"
    end
    if given['passing'] && given['include_absent']
      raise ArgumentError, "discovery::endpoints: an absent instance is never passing: remove the option 'passing' or 'include_absent'"
    end

    # The timeout covers a restart of the agent on a saturated host, and an election.
    { 'passing' => !given['include_absent'], 'on_error' => given.key?('default') ? 'default' : 'fail',
      'timeout' => 30, 'address' => '127.0.0.1', 'port' => given['tls'] ? 8501 : 8500 }.merge(given)
  end

  # A deferred call and a plan have no node; they ask for the machine on which they run.
  def certname(scope)
    scope.compiler.respond_to?(:node) ? scope.compiler.node.name.to_s : ''
  end

  def client(settings, certname)
    token = library::Http.token(settings, "the option 'token'")
    library::Http.new(settings['address'], settings['port'], token: token, tls: certificates(settings), certname: certname)
  rescue ArgumentError => e
    raise ArgumentError, "discovery::endpoints: #{e.message}"
  end

  # Returns nil for plain HTTP.
  def certificates(options)
    return library::Tls.new(options) if options['tls']

    unused = (options.keys & %w[tls_server_name ca_file crl_file cert_file key_file]).first
    raise ArgumentError, "the option '#{unused}' has no effect without HTTPS: set tls => true" if unused
  end

  def forms
    string = ['a non-empty string', ->(value) { value.is_a?(String) && !value.empty? }]
    path = ['an absolute path', ->(value) { value.is_a?(String) && value.start_with?('/') }]
    {
      'passing' => ['true or false', ->(value) { [true, false].include?(value) }],
      'tag' => string,
      'include_absent' => ['true or false', ->(value) { [true, false].include?(value) }],
      'datacenter' => string,
      'dc' => string,
      'min' => ['a whole number, 0 or more', ->(value) { value.is_a?(Integer) && value >= 0 }],
      'default' => ['any value', ->(_value) { true }],
      'on_error' => ["'default' or 'fail'", ->(value) { %w[default fail].include?(value) }],
      'timeout' => ['a number of seconds, more than 0 and at most 30',
                    ->(value) { value.is_a?(Numeric) && value.positive? && value <= 30 }],
      'address' => ['an IP address, because host names are not resolved', ->(value) { literal?(value) }],
      'port' => ['a number from 1 to 65535', ->(value) { value.is_a?(Integer) && value.between?(1, 65_535) }],
      'token' => ['a string', ->(_value) { true }], # The client checks it without showing it.
      'token_file' => path,
      'tls' => ["true, false or 'puppet'", ->(value) { [true, false, 'puppet'].include?(value) }],
      'tls_server_name' => string, 'ca_file' => path, 'crl_file' => path, 'cert_file' => path, 'key_file' => path
    }
  end

  def literal?(value)
    value.is_a?(String) && !value.include?('/') && IPAddr.new(value).is_a?(IPAddr)
  rescue IPAddr::Error
    false
  end

  # Returns the text of the response. The compiler of the catalog stores which agents timed out. A request
  # for another datacenter may time out although the agent works.
  def ask(scope, name, settings)
    agent = settings.values_at('address', 'port')
    source = [*agent, settings['datacenter'] || settings['dc']].compact
    compiler = scope.compiler
    stalls = compiler.instance_variable_get(:@discovery_endpoints_stalls) ||
             compiler.instance_variable_set(:@discovery_endpoints_stalls, {})
    stall = stalls.values_at(agent, source).compact.find { |each| now < each[:until] }
    raise Puppet::Error, stall[:problem] if stall

    result = get(settings, path(name, settings))
    # Half a minute: a catalog with many calls waits once, and later calls of a run still reach an agent
    # that starts during the run.
    stalls[source] = { problem: result[:failure], until: now + 30 } if result[:timed_out]
    warn_of_age(name, result[:age]) if result[:age]
    warn_of_hidden(name) if result[:hidden]
    result.fetch(:answer) { raise result[:denied] ? library::Http::Denied : Puppet::Error, result[:failure] }
  end

  # No failure, because the empty list is right if the service does not exist, or is hidden on purpose.
  def warn_of_hidden(name)
    Puppet.warning("discovery::endpoints('#{name}'): the agent denied access, so the list is empty: " \
                   "grant read access to the service and its nodes in a policy, or set the option 'token'")
  end

  def warn_of_age(name, seconds)
    Puppet.warning("discovery::endpoints('#{name}'): the datacenter is unreachable or has no leader, so the endpoints are those of " \
                   "#{seconds} s ago: run 'discovery operator datacenters'")
  end

  # A waiting catalog occupies one of the few JRuby instances of a Puppet server. So the process remembers
  # an outage that outlasted the timeout, and further calls do not wait for the same outage again.
  def get(settings, path)
    id = [settings['address'], settings['port'], settings['datacenter'] || settings['dc'], settings['timeout']]
    outage = outages.fetch(id, {})
    seconds = outage[:slow] ? [settings['timeout'], slow_seconds].min : settings['timeout']
    result, attempts = repeat(settings['client'], path, seconds, outage[:failure])
    if result && !result[:transient]
      remember(id, nil)
    elsif attempts.positive? && !outage[:slow]
      # A slow outage is not renewed, so that an agent that is only busy gets the whole timeout again.
      known = result && kind(result[:failure]) == kind(outage[:failure])
      remember(id, failure: result&.fetch(:failure), slow: !known && seconds.fdiv(attempts) > slow_seconds)
    end
    result || { failure: "did not answer within #{seconds} s", timed_out: true }
  end

  # Returns the last result, nil if there was none in time, and the number of attempts.
  def repeat(client, path, seconds, known_failure)
    # The pause is short, because a restart takes about a second and a refused connection costs almost nothing.
    # 4 MiB are enough for some thousand instances.
    last, attempts = client.repeat('GET', path, seconds, pause: 0.1, limit: 4 << 20) do |each|
      kind(outcome(each)[:failure]) != kind(known_failure)
    end
    [last && outcome(last), attempts]
  end

  # The cause of a lost datacenter names the server that was tried last, and so changes during one outage.
  def kind(failure)
    failure&.sub(/(No path to datacenter).*/m, '\1')
  end

  # The time for a request to an agent that is known to stall.
  def slow_seconds
    1.0
  end

  # Puppet loads this file again for each environment, so its module stores the outages of the process.
  def outages
    (Puppet.instance_variable_get(:@discovery_endpoints_outages) || {}).select { |_id, outage| now < outage[:until] }
  end

  # The hash is replaced and never changed, because catalogs may be compiled by several threads.
  def remember(id, outage)
    others = outages.reject { |other, _outage| other == id }
    # A minute: a server that compiles fewer catalogs has the time to wait.
    Puppet.instance_variable_set(:@discovery_endpoints_outages, outage ? others.merge(id => outage.merge(until: now + 60)) : others)
  end

  def path(name, settings)
    datacenter = settings['datacenter'] || settings['dc']
    query = { 'dc' => datacenter, 'tag' => settings['tag'] }.compact.map { |key, value| "#{key}=#{escape(value)}" }
    query << 'passing' if settings['passing']
    query << 'include-absent' if settings['include_absent']
    query << 'cached' if datacenter
    "/v1/health/service/#{escape(name)}#{'?' unless query.empty?}#{query.join('&')}"
  end

  def escape(text)
    library::Http.escape(text.encode(Encoding::UTF_8))
  end

  def outcome(result)
    return { failure: result.problem, transient: result.transient? } if result.is_a?(library::Http::Failure)
    return { failure: "denied access (#{result.excerpt})", denied: true } if result.status == 403
    return { failure: 'denied access to a part of the answer', denied: true } if result.filtered?
    return { answer: result.body, age: result.age, hidden: result.hidden? } if result.status == 200

    { failure: result.problem(200), transient: result.transient? }
  end

  def instances(entries)
    unless entries.is_a?(Array) && entries.all? { |entry| health?(entry) }
      raise Puppet::Error, 'sent an unexpected response'
    end
    found = entries.map do |entry|
      node, service = entry.values_at('Node', 'Service')
      own = service['Address'].to_s
      { 'node' => node['Node'], 'address' => own.empty? ? node['Address'] : own, 'port' => service['Port'],
        'id' => service['ID'], 'tags' => service['Tags'] || [], 'datacenter' => node['Datacenter'] }
    end
    found.sort_by { |endpoint| [endpoint['datacenter'], endpoint['node'], endpoint['id']].map(&:to_s) }
  end

  def health?(entry)
    entry.is_a?(Hash) && entry['Node'].is_a?(Hash) && entry['Service'].is_a?(Hash)
  end

  def failed(name, settings, problem, remedy = nil)
    agent = "the agent at #{settings['address']}:#{settings['port']} #{problem}"
    # An empty list that nobody asked for must not replace a pool that has a minimum.
    if settings['on_error'] == 'fail' || (settings.key?('min') && !settings.key?('default'))
      raise Puppet::Error, "discovery::endpoints('#{name}'): #{agent}, so the endpoints are unknown: " \
                           "#{remedy || "run 'discovery info' on its machine, or set the option 'default'"}"
    end
    Puppet.warning("discovery::endpoints('#{name}'): #{agent}; the default is used#{": #{remedy}" if remedy}")
    settings.fetch('default', [])
  end

  def now
    Process.clock_gettime(Process::CLOCK_MONOTONIC)
  end
end
