# frozen_string_literal: true

require 'json'
require 'shellwords'
require_relative '../../../puppet_x/discovery/isolated'

# @summary Returns the endpoints of a service, as reported by the agent on this machine.
#
# The function asks the agent on the Puppet server or, in a `Deferred`, the agent on the node during its
# run. By default, it returns the instances that DNS answers there. The list is sorted, so that the same
# endpoints give the same catalog. The address is that of the instance, or else that of its node. A service
# that is not registered gives an empty list, and a warning with the nearest names.
#
# The request is repeated while the agent restarts or has no leader. One call takes at most `timeout`,
# even if the agent answers byte by byte. After that, further calls do not wait for the same outage
# again. With the option `default`, an outage causes a warning, and the function returns the default;
# without it, an outage fails the catalog. `on_error` overrides this. Denied access counts as an outage, and
# so does a list from which the agent omitted instances. An invalid answer always fails the catalog.
#
# Use the instances in DNS, the default, for decisions. Use `include_absent => true` for lists that are written
# into files: declared instances change with the configuration, but healthy ones change at any time.
#
# All options are optional:
#
# * `passing`: `true` also leaves out instances with a warning, which DNS answers; `false` returns all registered instances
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

  loaded = PuppetX::Discovery::Isolated.load("#{__dir__}/../../..", 'http', 'client', 'tls', 'lookup')
  define_method(:library) { loaded }

  def endpoints(scope, name, options = {})
    settings = validated(options)
    result = ask(scope, name, settings, client(scope, settings))
    return failed(name, settings, result) if result.problem

    answer = result.response
    age = library::Lookup.age(answer)
    log("discovery::endpoints('#{name}'): #{age}") if age
    return unknown(name, settings, answer.excerpt) if answer.missing?

    found = library::Lookup.endpoints(JSON.parse(answer.body))
    found ? at_least(name, settings, found) : invalid(name, settings, 'sent an unexpected response')
  rescue JSON::ParserError
    invalid(name, settings, 'sent a response that is not JSON')
  end

  # No failure, because the service may be declared on a machine that has not had its first run yet.
  def unknown(name, settings, note)
    note += " For a tag, as in the DNS name TAG.SERVICE, use the option 'tag'." if name.include?('.')
    at_least(name, settings, [], note).tap { log("discovery::endpoints('#{name}'): the list is empty. #{note}") }
  end

  def log(warning)
    call_function('discovery::warn', warning)
  end

  def at_least(name, settings, found, note = nil)
    return found if found.size >= settings.fetch('min', 0)

    raise Puppet::Error, "discovery::endpoints('#{name}'): the service has #{found.size} #{'healthy ' if settings['passing'] != false}" \
                         "endpoint#{'s' unless found.size == 1}, fewer than the minimum of #{settings['min']}: " \
                         "#{note || "lower 'min', or find the cause with: discovery why #{Shellwords.escape(name)}"}"
  end

  def validated(options)
    # `default` without quotes is not a string in Puppet code; it is accepted as one.
    given = options.transform_keys { |key| key == :default ? 'default' : key }
    given['on_error'] = 'default' if given['on_error'] == :default
    given.each do |key, value|
      form = forms[key] || raise(ArgumentError, "discovery::endpoints: unknown option '#{key}': use one of #{forms.keys.join(', ')}")
      complaint = library::Lookup.complaint(key, value, form)
      raise ArgumentError, "discovery::endpoints: the option '#{key}' #{complaint}" if complaint
    end
    if given['passing'] && given['include_absent']
      raise ArgumentError, "discovery::endpoints: an absent instance is never passing: remove the option 'passing' or 'include_absent'"
    end

    given['passing'] = false if given['include_absent']
    # The timeout covers a restart of the agent on a saturated host, and an election.
    { 'on_error' => given.key?('default') ? 'default' : 'fail', 'datacenter' => given['dc'],
      'timeout' => 30, 'address' => '127.0.0.1', 'port' => given['tls'] ? 8501 : 8500 }.merge(given)
  end

  def client(scope, settings)
    token = library::Client.token(settings, "the option 'token'")
    certname = library::Lookup.certname(scope)
    library::Client.new(settings['address'], settings['port'], token: token, tls: certificates(settings), certname: certname)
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
    shared = library::Lookup
    { 'passing' => shared::BOOLEAN, 'tag' => shared::STRING, 'include_absent' => shared::BOOLEAN,
      'datacenter' => shared::STRING, 'dc' => shared::STRING, 'min' => shared::COUNT,
      'default' => ['any value', ->(_value) { true }],
      'on_error' => ["'default' or 'fail'", ->(value) { %w[default fail].include?(value) }],
      'timeout' => shared::TIMEOUT }.merge(shared::CONNECTION)
  end

  # The compiler of the catalog stores which agents timed out. A request for another datacenter may time out although
  # the agent works.
  def ask(scope, name, settings, client)
    source = settings.values_at('address', 'port', 'datacenter')
    compiler = scope.compiler
    stalls = compiler.instance_variable_get(:@discovery_endpoints_stalls) ||
             compiler.instance_variable_set(:@discovery_endpoints_stalls, {})
    stall = stalls.values_at(source.take(2), source.compact).compact.find { |each| library::Client.now < each[:until] }
    return stall[:result] if stall

    result = library::Lookup.new(client, :@discovery_endpoints_outages, source, settings['timeout']).get(path(name, settings))
    # Half a minute: a catalog with many calls waits once, and later calls of a run still reach an agent
    # that starts during the run.
    stalls[source.compact] = { result: result, until: library::Client.now + 30 } unless result.response
    result
  end

  def path(name, settings)
    library::Lookup.health_path(name, *settings.values_at('datacenter', 'tag', 'passing', 'include_absent'))
  end

  def failed(name, settings, result)
    invalid(name, settings, result.problem) if result.kind == :invalid
    remedy = "grant read access to the service and its nodes in a policy, or set the option 'token'" if result.kind == :denied
    # An empty list that nobody asked for must not replace a pool that has a minimum.
    if settings['on_error'] == 'fail' || (settings.key?('min') && !settings.key?('default'))
      refuse(name, settings, result.problem, remedy || "run 'discovery info' on its machine, or set the option 'default'")
    end
    log("#{agent(name, settings)} #{result.problem}; the default is used#{": #{remedy}" if remedy}")
    settings.fetch('default', [])
  end

  # The default is for an outage, which ends. Here it would replace the endpoints in every catalog.
  def invalid(name, settings, problem)
    refuse(name, settings, problem, 'check the name and the options, and that an agent of the current version has this address')
  end

  def refuse(name, settings, problem, remedy)
    raise Puppet::Error, "#{agent(name, settings)} #{problem}, so the endpoints are unknown: #{remedy}"
  end

  def agent(name, settings)
    "discovery::endpoints('#{name}'): the agent at #{settings['address']}:#{settings['port']}"
  end
end
