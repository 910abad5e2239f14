# frozen_string_literal: true

require 'ipaddr'
require 'json'
require 'net/http'
require 'socket'
require 'timeout'

# The agent on this host. The fact `discovery` contains only values that change with the configuration, because
# a fact that changes in every run costs a write to PuppetDB for every run of every node.
#
#   absent                                   no agent is installed
#   { running => false }                     the agent is installed, and nothing listens at its address
#   { running => true, timed_out => true }   the agent accepts the connection and does not answer in time
#   { running => true, denied => true }      the agent denies access
#   { running => true }                      the agent serves only HTTPS, or no API
#   { running => true, version, node, datacenter, role => server | client, quarantined => [files],
#     joined, servers => [names], datacenters => [names], services => [names] }
#
# With the self-test of the class discovery::forwarder it also has resolver => { status, problem }.
# While restarts are postponed or have failed, it has restarts => { ids of services, or 'reboot' => pending | failed }.
# While files cannot follow the catalog, it has stuck_templates => { path => reason }.
# While a reservation keeps instances out of the catalog, it has refused_services => { id => reason }.
#
# The fact `discovery_status` has the values that change often. It exists only with the parameter status_fact
# of the class discovery: { leader, members => { alive, failed }, services => { name => status } }.
#
# The requests go to the address in DISCOVERY_HTTP_ADDR, as those of the agent's command, or else to the one that
# the agent has published. They have the token in DISCOVERY_HTTP_TOKEN, or else the pseudo token `local`,
# with which the agent judges the local user.

programs = ['/usr/bin/discovery', '/usr/lib/discovery/bin/discovery']
configuration = '/etc/discovery/agent.json'
address_file = '/run/discovery-agent/http-address'
self_test = '/etc/discovery/puppet.d/service_discovery-resolver.json'
status_switch = '/etc/discovery/status-fact'
variable = 'DISCOVERY_HTTP_ADDR'
# The limit for all requests of a fact together, in seconds. An agent needs some milliseconds, but on a
# saturated host seconds.
time_limit = 5
# The limit for one response, in bytes; a usual one has some thousand.
longest = 1024 * 1024

# The class gets its own namespace, because the module `discovery` may have loaded another version of it.
library = File.expand_path('../puppet_x/discovery_facts/http.rb', __dir__)
client = Module.new.tap { |root| root.module_eval(File.read(library, encoding: 'UTF-8'), library, 1) }::PuppetX::Discovery::Http

# Net::HTTP opens only TCP connections.
unix_http = Class.new(Net::HTTP) do
  define_method(:connect) { @socket = Net::BufferedIO.new(UNIXSocket.new(address)) }
end
unix_client = Class.new(client) do
  define_method(:connect) { |_seconds| unix_http.new(@address, nil, nil).start }
end

# Returns the IP address, or else 127.0.0.1. Names are not resolved, and the wildcard addresses
# 0.0.0.0 and :: are replaced by loopback addresses.
reachable = lambda do |host|
  literal = IPAddr.new(host.to_s).to_s
  { '0.0.0.0' => '127.0.0.1', '::' => '::1' }.fetch(literal, literal)
rescue IPAddr::Error
  '127.0.0.1'
end

# The URL that the running agent has written. Its user may have put a link or a pipe there.
published = lambda do
  File.open(address_file, File::RDONLY | File::NOFOLLOW | File::NONBLOCK) { |file| file.read(1024).to_s[/\A[[:print:]]+/n] }
rescue SystemCallError
  nil
end

# An agent before 0.7.0 writes no URL.
configured = lambda do
  settings = JSON.parse(File.read(configuration))
  hosts = settings.dig('addresses', 'http') || settings['client_addr']
  [reachable.call(hosts.to_s.split.grep_v(/\Aunix:/).first), Integer(settings.dig('ports', 'http') || 8500)]
rescue SystemCallError, JSON::ParserError, NoMethodError, TypeError, ArgumentError
  ['127.0.0.1', 8500]
end

# Returns the scheme, the IP address or path, and the port.
address = lambda do
  host, port = client.server(ENV[variable].to_s.strip)
  next ['http', reachable.call(host), port] if host

  scheme, rest = published.call&.split('://', 2)
  next [scheme, rest] if %w[unix file].include?(scheme) && rest

  host, port = client.server(rest.to_s)
  next ['http', *configured.call] unless host

  # This fails for the address of another host, which must get no token. A killed agent leaves its file behind.
  Addrinfo.udp(reachable.call(host), 0).bind.close
  [scheme, reachable.call(host), port]
end

get = lambda do |http, path|
  head, body = http.call(path)
  status = head['X-Consul-Results-Filtered-By-ACLs'] == 'true' ? '403' : head.code
  next JSON.parse(body) if status == '200'
  next unless status == '403'

  remedy = 'run Facter as root, or set DISCOVERY_HTTP_TOKEN to a token with read access to the agent'
  # Consul's words, for which it has no code.
  remedy = 'remove the path from http_config.block_endpoints' if body.start_with?('Endpoint is blocked')
  Facter.warn("discovery: the agent denied access to #{path}: #{remedy}")
  :denied
end

# An agent that has just started is about to join, and says so for some seconds. Older agents lack this path.
summary = lambda do |http|
  loop do
    cluster = get.call(http, '/v1/agent/cluster')
    break cluster unless cluster.is_a?(Hash) && cluster['Starting']

    sleep(0.1)
  end
end

# Gives the block a function that sends a request, and returns whether the agent was too slow for all of them together.
too_slow = lambda do |&requests|
  deadline = Process.clock_gettime(Process::CLOCK_MONOTONIC) + time_limit
  scheme, host, port = address.call
  next false if %w[https file].include?(scheme)

  token = ENV['DISCOVERY_HTTP_TOKEN'].to_s[/\S+/] || 'local'
  http = (scheme == 'unix' ? unix_client : client).new(host, port, { 'X-Consul-Token' => token })
  requests.call(lambda do |path|
    left = deadline - Process.clock_gettime(Process::CLOCK_MONOTONIC)
    (http.fetch('GET', path, left, limit: longest) if left.positive?) || raise(Timeout::Error)
  end)
  false
rescue Timeout::Error
  Facter.warn("discovery: the agent did not answer within #{time_limit} s: run 'discovery info'")
  http.connected
rescue *client::ERRORS, JSON::ParserError => e
  Facter.debug("discovery: the agent did not answer: #{e.is_a?(client::TooLong) ? 'the response is too long' : e.message}")
  false
end

# The fact has no certificate for HTTPS, so it only finds out whether the port is open. An agent without an API names
# its process.
runs_without_http = lambda do
  scheme, host, port = address.call
  next File.exist?(host) if scheme == 'file'

  scheme == 'https' && Socket.tcp(host, port, connect_timeout: time_limit) { true }
rescue *client::ERRORS
  false
end

describe = lambda do
  agent = definitions = checks = cluster = turns = templates = nil
  timed_out = too_slow.call do |http|
    agent = get.call(http, '/v1/agent/self')
    next unless agent.is_a?(Hash)

    definitions = get.call(http, '/v1/agent/definitions')
    checks = get.call(http, '/v1/agent/checks?filter=Type%3D%3Dresolver') if File.exist?(self_test)
    cluster = summary.call(http)
    turns = get.call(http, '/v1/agent/rolling')
    templates = get.call(http, '/v1/agent/templates') if cluster.is_a?(Hash) && cluster['Services']&.key?('discovery-templates')
  end
  next { 'running' => true, 'denied' => true } if agent == :denied
  next { 'running' => true, 'timed_out' => true } if timed_out && agent.nil?

  own = agent.is_a?(Hash) ? agent['Config'] : nil
  next { 'running' => runs_without_http.call } unless own.is_a?(Hash)

  fact = {
    'running' => true,
    'version' => agent.dig('DebugConfig', 'Version'),
    'node' => own['NodeName'],
    'datacenter' => own['Datacenter'],
    'role' => own['Server'] ? 'server' : 'client'
  }
  fact['timed_out'] = true if timed_out
  fact['denied'] = true if [definitions, cluster].include?(:denied)
  if cluster.is_a?(Hash)
    fact.merge!('joined' => cluster['Joined'], 'servers' => cluster['Servers'], 'datacenters' => cluster['Datacenters'],
                'services' => cluster['Services'].to_h.keys.sort)
    fact['refused_services'] = cluster['Refused'] if cluster['Refused']
  end
  if definitions.is_a?(Hash)
    fact['quarantined'] = Array(definitions['Quarantined']).map { |file| file['File'] }.sort
  end
  stuck = turns.is_a?(Array) ? turns.select { |turn| %w[pending failed].include?(turn['Phase']) } : []
  unless stuck.empty?
    fact['restarts'] = stuck.to_h { |turn| [turn['Reboot'] ? 'reboot' : turn['Services'].join(','), turn['Phase']] }
  end
  problems = templates.is_a?(Array) ? templates.to_h { |each| each.values_at('Path', 'Problem') } : {}
  problems.reject! { |_path, problem| problem.empty? }
  fact['stuck_templates'] = problems unless problems.empty?
  # A check without output has not run yet.
  tested = checks.is_a?(Hash) && checks.values.find { |check| !check['Output'].to_s.empty? }
  if tested
    fact['resolver'] = { 'status' => tested['Status'] }
    fact['resolver']['problem'] = tested['Output'] unless tested['Status'] == 'passing'
  end
  fact
end

status = lambda do
  cluster = nil
  too_slow.call { |http| cluster = summary.call(http) }
  next unless cluster.is_a?(Hash)

  members = { 'alive' => cluster.dig('Members', 'Alive'), 'failed' => cluster.dig('Members', 'Failed') }
  leader = cluster['Leader'] unless cluster['Leader'].to_s.empty?
  { 'leader' => leader, 'members' => members, 'services' => cluster['Services'] }.compact
end

# One value that Puppet cannot send as JSON would stop the run, and any program of the agent's user can answer at its
# port. No value of these facts is nested more than three levels deep.
plain = lambda do |value, levels = 3|
  case value
  when String then value.scrub.delete("\0")
  when Integer then value if value.bit_length < 64
  when true, false then value
  when Array then value.map { |item| plain.call(item, levels - 1) } if levels.positive?
  when Hash then value.to_h { |key, item| [plain.call(key.to_s), plain.call(item, levels - 1)] } if levels.positive?
  end
end

checked = lambda do |fact|
  plain.call(fact.call)
rescue NoMethodError, TypeError, ArgumentError => e
  Facter.warn("discovery: the agent's answer has an unexpected form (#{e.class}): run 'discovery info'")
  nil
end

Facter.add(:discovery) do
  confine { !ENV[variable].to_s.empty? || (programs + [configuration]).any? { |path| File.exist?(path) } }
  setcode { checked.call(describe) }
end

Facter.add(:discovery_status) do
  confine { File.exist?(status_switch) }
  setcode { checked.call(status) }
end
