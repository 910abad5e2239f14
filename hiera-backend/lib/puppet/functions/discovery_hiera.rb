# frozen_string_literal: true

require 'json'
require 'shellwords'
require 'yaml'

# @summary A Hiera 5 level with data from the discovery agent on this machine.
#
# The `uris` of a level are documents in the KV store, `kv:KEY`: JSON or YAML with a hash at the
# top. A missing document is empty. `kv:FOLDER/` is a folder of the store with an entry for each Hiera
# key. Hiera searches the URIs in order, merges and explains them, like `paths` of other levels.
#
# The key `discovery::endpoints::NAME` has the instances of the service NAME that DNS answers, as a sorted list of
# hashes, and `discovery::host_ports::NAME` has them as `host:port` strings. Options of a service follow as
# in a URL: `discovery::host_ports::db?tag=replica&min=2`.
#
# Every document and service is requested once for each catalog. A request is repeated while the agent
# restarts or has no leader. `timeout` limits the total waiting time of one catalog for the agent, whatever
# the number of levels, documents and keys. Each other datacenter has that time again, and its failure
# concerns only its own services. After that, `on_error` applies: `fail` fails every lookup that
# needs the answer, `stale` uses the answer that was stored for an earlier catalog, and `default` treats
# the document or service as missing. `stale` and `default` log one warning. `on_error` also applies to a document
# or service if the agent denies access to it or to a part of it, and to a document that the servers have lost.
# An invalid answer always fails the catalog.
#
# All options are optional:
#
# * `services`: further Hiera keys for endpoints, each a hash with `service`, the name of the service, and
#   its options: `passing` (`true` also leaves out instances with a warning; `false` returns all), `tag`,
#   `datacenter`, and `min` (the catalog fails with fewer endpoints, or if their number is unknown)
# * `timeout`: seconds, more than 0 and at most 30; default 30
# * `on_error`: one of `fail`, `stale` and `default`; if it is not set, `fail` applies
# * `address` and `port` of the agent, an IP address and a number; default `127.0.0.1` and `8500`
# * `token` or `token_file`: the ACL token or the path of a file that contains it, if the agent has `acl.enabled`;
#   with the token `local`, the permissions of the local user apply instead
# * `tls`: `true` for HTTPS, by default on port 8501; `puppet` for HTTPS with the authority, revocation
#   lists, certificate and key of Puppet
# * `ca_file`, `crl_file`, `cert_file`, `key_file`: PEM files for `tls`; without `ca_file`, `tls: true` trusts
#   the authorities of the system
# * `tls_server_name`: the name in the agent's certificate; default `address`, or with `puppet` the certname
# * `nested`: whether the subfolders of a `kv:FOLDER/` become nested hashes; default `false`
#
# @example hiera.yaml
#   version: 5
#   hierarchy:
#     - name: discovery
#       lookup_key: discovery_hiera
#       uris:
#         - "kv:hiera/nodes/%{trusted.certname}"
#         - "kv:hiera/common"
#
# @example data/common.yaml
#   profile::web::backends: "%{alias('discovery::host_ports::app?min=1')}"
Puppet::Functions.create_function(:discovery_hiera, Puppet::Functions::InternalFunction) do
  # @param key the key to look up
  # @param options the options of the level; Hiera adds `uri`
  # @param context the lookup context of Hiera
  # @return [Any] the value; there is no return value if the level does not have the key
  dispatch :lookup_key do
    scope_param
    param 'String[1]', :key
    param 'Hash[String[1], Any]', :options
    param 'Puppet::LookupContext', :context
  end

  # Each environment gets its own classes: `require` would keep the first version that a Puppet server has loaded.
  loaded = %w[http client tls lookup memory].each_with_object(Module.new) do |name, root|
    path = File.expand_path("../../puppet_x/discovery_hiera/#{name}.rb", __dir__)
    root.module_eval(File.read(path, encoding: 'UTF-8'), path, 1)
  end
  define_method(:library) { loaded::PuppetX::Discovery }

  def lookup_key(scope, key, options, context)
    # Options are checked once for each URI and catalog, because a catalog looks up thousands of keys.
    context.cache('checked', check(options)) unless context.cache_has_key('checked')
    service = options.fetch('services', {})[key]
    return pool(scope, key, service, options, context, &:itself) if service
    return by_prefix(scope, key, options, context) if key.start_with?('discovery::endpoints::', 'discovery::host_ports::')

    uri = options['uri']
    values = uri ? document(scope, uri, options, context) : {}
    context.not_found unless values.key?(key)
    context.interpolate(call_function('discovery_hiera::readable', uri, key, values[key]))
  end

  def by_prefix(scope, key, options, context)
    service = call_function('discovery_hiera::service_of_key', key)
    check_each(service, service_forms, "the key '#{key}':")
    check_dots(scope, key, service, options, context)
    pool(scope, key, service, options, context) { |found| key.start_with?('discovery::host_ports::') ? host_ports(key, found) : found }
  end

  # Hiera cuts a key at its first dot, and selects an element of the value with the rest. So `api?tag=v1.2` would be the
  # third endpoint with the tag v1, while `db?tag=primary.0` is meant that way.
  def check_dots(scope, key, service, options, context)
    tag = service['tag'] if key.match?(/[?&]tag=[^&]*\z/)
    uncached(context) if tag
    whole = context.invocation.top_key
    return unless whole.to_s.start_with?("#{key}.")

    index = whole.segments.first
    if index.is_a?(Integer)
      return unless tag
      return unless tag.match?(/\d\z/) || tag_exists?(scope, key, service.merge('tag' => "#{tag}.#{index}"), options, context)
    end
    refuse("the key '#{whole}'", 'has a dot, at which Hiera splits it',
           "write %2E for a dot in a name or tag; to select an element, quote the key as in \"#{key}\".0")
  end

  # Hiera would reuse the value for all keys that begin alike, without a further call. It has no interface against that,
  # but stores the value in the hash that it has fetched before the call. The specs check this on every supported Puppet.
  def uncached(context)
    own = context.instance_variable_get(:@function_context)
    own.data_hash = own.data_hash.dup
  end

  # Whether any instance has the tag, or a longer one with further dots.
  def tag_exists?(scope, key, service, options, context)
    all, = endpoints(scope, key, service.merge('tag' => nil, 'passing' => false), options, context)
    all.flat_map { |one| one['tags'] }.any? { |tag| "#{tag}.".downcase.start_with?("#{service['tag']}.".downcase) }
  end

  def host_ports(key, endpoints)
    endpoints.map do |endpoint|
      address, port, id, node = endpoint.values_at('address', 'port', 'id', 'node')
      if port.to_i.zero?
        refuse("the key '#{key}'", "has the instance '#{id}' on #{node}, which has no port",
               'declare its port, or use the prefix discovery::endpoints::')
      end
      address.match?(/\A[^\[]*:/) ? "[#{address}]:#{port}" : "#{address}:#{port}"
    end.uniq
  end

  # Returns the endpoints of a service in the form that the block gives them.
  def pool(scope, key, service, options, context)
    found, note = endpoints(scope, key, service, options, context)
    found = yield found
    too_few(key, service, found.size, note) if found.size < service.fetch('min', 0)
    # No failure, because the service may be declared on a machine that has not had its first run yet.
    warn_once(requests_of_catalog(scope, options), key, "the key '#{key}' is an empty list. #{note}") if note
    found
  end

  def too_few(key, service, count, note)
    kind = service.fetch('passing', true) ? 'healthy endpoint' : 'endpoint'
    refuse("the key '#{key}'", "has #{count} #{kind}#{'s' unless count == 1}, fewer than its minimum of #{service['min']}",
           note || "lower 'min', or find the cause with: discovery why #{Shellwords.escape(service['service'])}")
  end

  # The module `discovery` repeats a warning in the node's run, but this module also works without it.
  def log(warning)
    text = "discovery_hiera: #{warning}"
    loader.load(:function, 'discovery::warn') ? call_function('discovery::warn', text) : Puppet.warning(text)
  end

  def warn_once(requests, subject, warning)
    log(warning) unless requests[:warned][subject]
    requests[:warned][subject] = true
  end

  # Returns the answers for one catalog and the time that it has waited for them. The compiler stores
  # them, because Hiera's context is separate for each URI, and the time limit applies to all URIs.
  def requests_of_catalog(scope, options)
    compiler = scope.compiler
    all = compiler.instance_variable_get(:@discovery_hiera_requests) ||
          compiler.instance_variable_set(:@discovery_hiera_requests, {})
    # A certificate that the agent refuses or accepts says nothing about those of other levels.
    tls = options.slice('tls', 'tls_server_name', 'ca_file', 'crl_file', 'cert_file', 'key_file').select { |_name, value| value }
    all[[agent(options), tls]] ||= { answers: {}, problems: {}, waited: Hash.new(0.0), outages: {}, warned: {}, tls: certificates(tls) }
  end

  # Returns nil for plain HTTP.
  def certificates(options)
    return credentials { |user| library::Tls.new(options, user) } if options['tls']

    refuse("the option '#{options.keys.first}'", 'has no effect without HTTPS', "set 'tls: true'") unless options.empty?
  end

  def credentials
    yield 'the user that compiles catalogs'
  rescue ArgumentError => e
    raise Puppet::DataBinding::LookupError, "discovery_hiera: #{e.message}"
  end

  # Returns the text of the agent's answer for a path, or nil if the path does not exist; and what the agent says about that.
  def ask(scope, what, path, options, context)
    requests = requests_of_catalog(scope, options)
    # Levels with different tokens may get different answers.
    id = [path, options['token'], options['token_file']]
    unless requests[:answers].key?(id)
      request(requests, what, id, lookup(scope, requests[:tls], options), options) unless known_problem(requests, id, options)
      return [fallback(requests, what, id, options, context), nil] unless requests[:answers].key?(id)

      context.explain { "Requested #{what} from the agent at #{agent(options)}" }
    end
    requests[:answers][id]
  end

  # Returns the result of an earlier request that also holds for this one. An outage concerns one datacenter,
  # unless the agent itself is silent.
  def known_problem(requests, id, options)
    own = requests[:outages][nil]
    requests[:problems][id] || requests[:outages][options['datacenter']] || (own unless own&.response.is_a?(library::Client::Answer))
  end

  def lookup(scope, tls, options)
    token = credentials { |user| library::Client.token(options, "the option 'token'", user) }
    server = [options.fetch('address', '127.0.0.1'), port(options)]
    client = library::Client.new(*server, token: token, tls: tls, certname: library::Lookup.certname(scope))
    # The default covers a restart of the agent on a saturated host, and an election.
    library::Lookup.new(client, :@discovery_hiera_outages, [*server, options['datacenter']], options.fetch('timeout', 30))
  end

  def request(requests, what, id, lookup, options)
    path = id.first
    document = path.start_with?('/v1/kv/')
    # Before the request, because a concurrent catalog may see a document that is written after the answer.
    seen = memory(options).version(path) if document
    begun = library::Client.now
    datacenter = options['datacenter']
    result = lookup.get(path, requests[:waited][datacenter])
    requests[:waited][datacenter] += library::Client.now - begun
    result = unless_lost(path, result, seen, memory(options)) if document && !result.problem
    return requests[:outages][datacenter] = result if result.kind == :outage
    return requests[:problems][id] = result if result.problem

    requests[:answers][id] = take(what, path, result.response, options)
  end

  # Records the version of a document, and turns its absence into a problem unless it has been deleted.
  def unless_lost(path, result, seen, memory)
    version = library::Memory::Version.of(result.response)
    missing = result.response.missing?
    lost = missing && seen && !version.follows?(seen)
    # A lost document is recorded again, so that its file does not expire.
    memory.store_version(path, missing ? (seen if lost) : version) if seen || !missing
    lost ? library::Lookup::Result.new(result.response, 'has servers that were rebuilt or reverted, and have lost data', :lost) : result
  end

  def take(what, path, answer, options)
    text = answer.body unless answer.missing?
    refuse(what, 'is not valid UTF-8', 'store it in that encoding') unless text.nil? || text.valid_encoding?
    age = library::Lookup.age(answer)
    log("#{what}: #{age}") if age
    memory(options).store_answer(path, text) if options['on_error'] == 'stale'
    [text, (answer.excerpt if answer.missing?)]
  end

  # Applies `on_error`. It also covers a denial and a loss, because the policy or the document may come with a catalog.
  # It does not cover an invalid answer, which it would hide in every catalog.
  def fallback(requests, what, id, options, context)
    result = known_problem(requests, id, options)
    policy = result.kind == :invalid ? 'fail' : options.fetch('on_error', 'fail')
    stored = memory(options).answer(id.first) if policy == 'stale'
    problem = "the agent at #{agent(options)} #{result.problem}"
    remedy = remedy(result.kind, id.first, options)
    unless stored || (policy == 'default' && !options['required'])
      refuse("#{problem}, so #{what}", "is not available#{', and no answer is stored' if policy == 'stale'}", remedy)
    end
    data = stored ? "the answer stored at #{stored[:at].strftime('%F %T')}" : 'no data from this Hiera level'
    single = result.kind != :outage || options['datacenter']
    warn_once(requests, single ? id : result.problem,
              "#{problem}; this catalog uses #{data}#{" for #{what}" if single}#{": #{remedy}" unless result.kind == :outage}")
    context.explain { "#{problem.sub('the', 'The')}, so this catalog uses #{data} (on_error: #{policy})" }
    stored ? stored[:answer] : context.not_found
  end

  def remedy(kind, path, options)
    case kind
    when :denied then "grant this machine read access with discovery::policy, or set the option 'token_file'"
    when :invalid then 'check the name and the options, and that an agent of the current version has this address'
    when :lost
      "restore a snapshot ('discovery snapshot list'), or write the document again; if it is no longer needed, " \
      "delete #{memory(options).version_file(path)}"
    else "run 'discovery info' on its machine#{", or set 'on_error: default' to continue without data" unless options['required']}"
    end
  end

  def memory(options)
    library::Memory.new(agent(options))
  end

  def document(scope, uri, options, context)
    context.cache(uri, read(scope, uri, options, context) || {}) unless context.cache_has_key(uri)
    context.cached_value(uri)
  end

  def read(scope, uri, options, context)
    if uri.end_with?('/', ':') && call_function('discovery_hiera::unnamed', uri, context)
      context.explain { "The variable at the end of #{uri} is undefined or empty, so the URI has no data" }
      return
    end
    # An undefined variable within the URI leaves two slashes, which count as one, as in file paths.
    name = uri[%r{\Akv:/*([^?#]+)\z}, 1]&.squeeze('/')
    refuse("the uri '#{uri}'", 'is not supported', "write it as 'kv:KEY', such as kv:hiera/common") if name.nil?
    folder = name.end_with?('/')
    text, = ask(scope, "the document #{uri}", "/v1/kv/#{name}?#{folder ? 'recurse' : 'raw'}", options, context)
    context.explain { "The document #{uri} does not exist" } if text.nil?
    values = folder ? entries(name, text) : call_function('discovery_hiera::parse', uri, text) if text
    values && folder && options['nested'] ? call_function('discovery_hiera::nested', uri, values) : values
  end

  # A folder has an entry for each Hiera key, as with hiera-consul. Its value is always a string.
  def entries(folder, text)
    prefix = Puppet::Util.uri_unescape(folder)
    JSON.parse(text).to_h do |entry|
      [entry['Key'].delete_prefix(prefix), entry['Value'].to_s.unpack1('m').force_encoding(Encoding::UTF_8)]
    end
  rescue JSON::ParserError
    refuse("the folder kv:#{folder}", 'was not returned as JSON', 'correct the address of the agent')
  end

  # Returns the endpoints, and the agent's note if the service is not registered.
  def endpoints(scope, key, service, options, context)
    path = library::Lookup.health_path(*service.values_at('service', 'datacenter', 'tag', 'passing'), service['passing'] == false)
    # A minimum protects a pool, so the service is not treated as missing if the agent does not answer.
    settings = options.merge('required' => service.key?('min'), 'datacenter' => service['datacenter'])
    what = ["the service '#{service['service']}'", service['datacenter']].compact.join(' in ')
    text, note = ask(scope, what, path, settings, context)
    found = text ? library::Lookup.endpoints(JSON.parse(text)) : []
    refuse("the agent at #{agent(options)}", "sent an unexpected response to #{path} (key #{key})", 'correct its address') unless found
    [found, note]
  rescue JSON::ParserError
    refuse("the agent at #{agent(options)}", "sent a response to #{path} (key #{key}) that is not JSON", 'correct its address')
  end

  def check(options)
    check_each(options, forms, 'the option')
    options.fetch('services', {}).each do |key, service|
      check_each(service, service_forms, "the option 'services' for the key '#{key}':")
      next if service.key?('service')

      refuse("the option 'services' for the key '#{key}'", 'has no service', "add 'service: NAME'")
    end
  end

  def check_each(given, forms, what)
    given.each do |name, value|
      refuse("#{what} '#{name}'", 'is unknown', "use one of #{(forms.keys - ['uri']).join(', ')}#{hint(name)}") unless forms[name]
      complaint = library::Lookup.complaint(name, value, forms[name])
      raise Puppet::DataBinding::LookupError, "discovery_hiera: #{what} '#{name}' #{complaint}" if complaint
    end
  end

  def hint(name)
    "; documents belong in uris: ['kv:KEY'], outside of options" if %w[document documents uris path paths].include?(name)
  end

  def forms
    shared = library::Lookup
    { 'uri' => ['a string', ->(value) { value.is_a?(String) }],
      'services' => ["a hash with 'service: NAME' for each Hiera key", ->(value) { value.is_a?(Hash) && value.values.all?(Hash) }],
      'timeout' => shared::TIMEOUT,
      'on_error' => ["'fail', 'stale' or 'default'", ->(value) { %w[fail stale default].include?(value) }] }
      .merge(shared::CONNECTION, 'tls_server_name' => ['a host name', shared::STRING.last], 'nested' => shared::BOOLEAN)
  end

  def service_forms
    shared = library::Lookup
    { 'service' => shared::STRING, 'tag' => shared::STRING, 'datacenter' => shared::STRING,
      'passing' => shared::BOOLEAN, 'min' => shared::COUNT }
  end

  def refuse(what, why, remedy)
    raise Puppet::DataBinding::LookupError, "discovery_hiera: #{what} #{why}: #{remedy}"
  end

  def agent(options)
    "#{options.fetch('address', '127.0.0.1')}:#{port(options)}"
  end

  def port(options)
    options.fetch('port', options['tls'] ? 8501 : 8500)
  end
end
