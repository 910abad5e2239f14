# frozen_string_literal: true

require 'json'
require 'puppet'
require 'shellwords'
require_relative '../../puppet_x/discovery/isolated'

Puppet::Reports.register_report(:discovery) do
  desc <<-TEXT
    Makes `puppet node clean NODE` also remove NODE and its services from service discovery at once. To
    enable it, add it to the reports in `puppet.conf` on the machine where that command runs, for instance
    `reports = store,discovery`. It does not process reports.

    It sends the request to the agent on the same host, or to the one in DISCOVERY_HTTP_ADDR. If the agent
    does not answer or refuses, Puppet prints a warning and cleans the node. The request has the token in
    DISCOVERY_HTTP_TOKEN; without one, the permissions of the local user apply.
  TEXT

  extend PuppetX::Discovery::Isolated.load("#{__dir__}/../..", 'http', 'client', 'report_client')::ReportClient

  def process; end

  # Puppet calls this when a node is cleaned.
  def self.destroy(host)
    agent = agent_address
    answer = request(agent, 'PUT', "/v1/agent/force-leave/#{escape(host)}?prune=1", '')
    return if answer.status == 200
    return warn_of_similar_names(host, agent) if answer.body.include?('No node found')
    return warn_of_denial(host, agent, answer) if answer.status == 403

    warn_of_failure(host, "the agent at #{agent} #{answer.problem(200)}")
  rescue StandardError => e
    warn_of_failure(host, "the agent at #{agent} did not answer (#{e.message})")
  end

  def self.warn_of_denial(host, agent, answer)
    warn_of_failure(host, "the agent at #{agent} denied access (#{answer.excerpt}): clean nodes as root, and " \
                          "give this machine a discovery::policy with operator => 'write' and write_nodes => '', " \
                          'or set DISCOVERY_HTTP_TOKEN')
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

  def self.warn_of_failure(host, why)
    why = why.sub(%r{[^/@ ]*@}, '') # A URL may contain a password.
    Puppet.warning("#{host} is still in service discovery: #{why}; #{remedy(host)}")
  end

  def self.remedy(name)
    "run this command on a machine with an agent: discovery force-leave -prune #{Shellwords.escape(name)}"
  end
end
