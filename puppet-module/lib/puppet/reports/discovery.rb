# frozen_string_literal: true

require 'json'
require 'puppet'
require 'shellwords'
require 'timeout'
require_relative '../../puppet_x/discovery/http'

Puppet::Reports.register_report(:discovery) do
  desc <<-TEXT
    Makes `puppet node clean NODE` also remove NODE and its services from service discovery at once. To
    enable it, add it to the reports in `puppet.conf` on the host where that command runs, for instance
    `reports = store,discovery`. It does not process reports.

    It sends the request to the agent on the same host, or to the one in DISCOVERY_HTTP_ADDR. If the agent
    does not answer or refuses, Puppet prints a warning and cleans the node. The request has the token in
    DISCOVERY_HTTP_TOKEN; without one, the permissions of the local user apply.
  TEXT

  def process; end

  # Puppet calls this when a node is cleaned.
  def self.destroy(host)
    agent = agent_address
    answer = request(agent, 'PUT', "/v1/agent/force-leave/#{PuppetX::Discovery::Http.escape(host)}?prune=1", '')
    return if answer.status == 200
    return warn_of_similar_names(host, agent) if answer.body.include?('No node found')
    return warn_of_denial(host, agent, answer) if answer.status == 403

    warn_of_failure(host, "the agent at #{agent} #{answer.problem(200)}")
  rescue StandardError => e
    warn_of_failure(host, "the agent at #{agent} did not answer (#{e.message})")
  end

  def self.agent_address
    address = ENV.fetch('DISCOVERY_HTTP_ADDR', '').strip
    address.empty? ? '127.0.0.1:8500' : address
  end

  def self.warn_of_denial(host, agent, answer)
    warn_of_failure(host, "the agent at #{agent} denied access (#{answer.excerpt}): clean nodes as root, and " \
                          "give this host a discovery::policy with operator => 'write' and write_nodes => '', or set DISCOVERY_HTTP_TOKEN")
  end

  # An unknown node needs no removal, unless it is registered with or without its domain. The operator has
  # to decide whether that is the same machine.
  def self.warn_of_similar_names(host, agent)
    answer = request(agent, 'GET', '/v1/agent/members')
    if answer.status == 403 || answer.filtered?
      return Puppet.warning("#{host} is not in service discovery, and similar names cannot be looked up, because the agent at #{agent} " \
                            'denied access to the member list: grant read access to all nodes in a policy')
    end
    names = JSON.parse(answer.body).map { |member| member['Name'] }
    names.select { |name| "#{host}.".start_with?("#{name}.") || name.start_with?("#{host}.") }.each do |name|
      Puppet.warning("#{host} is not in service discovery, but #{name} is: if that is the same machine, #{remedy(name)}")
    end
  end

  # Returns the answer to a single attempt, or raises why there is none.
  def self.request(agent, method, path, body = nil)
    client = PuppetX::Discovery::Http.new(*server(agent), token: ENV.fetch('DISCOVERY_HTTP_TOKEN', '')[/\S+/] || 'local')
    result = client.request(method, path, 5, body: body)
    raise Timeout::Error, 'execution expired' unless result
    raise result.error if result.is_a?(PuppetX::Discovery::Http::Failure)

    result
  end

  # Returns host and port of a URL, which may lack its scheme, as in the agent's command.
  def self.server(agent)
    raise ArgumentError, 'HTTPS is not supported here: set DISCOVERY_HTTP_ADDR to an HTTP address' if agent.match?(%r{\Ahttps://}i)

    url = %r{\A(?:http://)?(?:[^/?#]*@)?(?:\[([^\]]+)\]|([^:/?#\[\]\s]+))(?::(\d*))?(?:[/?#].*)?\z}i
    ip, name, port = agent.match(url)&.captures
    raise ArgumentError, 'the address is invalid: set DISCOVERY_HTTP_ADDR to HOST:PORT' unless ip || name

    [ip || name, port.to_s.empty? ? 80 : port.to_i]
  end

  def self.warn_of_failure(host, why)
    why = why.sub(%r{[^/@ ]*@}, '') # A URL may contain a password.
    Puppet.warning("#{host} is still in service discovery: #{why}; #{remedy(host)}")
  end

  def self.remedy(name)
    "run this command on a host with an agent: discovery force-leave -prune #{Shellwords.escape(name)}"
  end
end
