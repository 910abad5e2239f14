# frozen_string_literal: true

require 'json'
require 'net/http'
require 'resolv'

# The real agent on the definitions of a node.
class Agent
  # In seconds; a busy machine starts Java slowly.
  PATIENCE = 120

  def initialize(launcher, node, ports)
    @node = node
    @known = []
    @http, @dns, server, gossip = ports
    settings = { server: true, bootstrap_expect: 1, node_name: 'n1', bind_addr: '127.0.0.1', data_dir: node.path('data'),
                 ports: { http: @http, dns: @dns, server: server, serf_lan: gossip } }
    node.write('settings.json', JSON.generate(settings))
    @command = [launcher, 'agent', '-config-file', node.path('settings.json'), '-config-dir', node.path('puppet.d')]
  end

  def start
    @pid = spawn(*@command, %i[out err] => [@node.path('agent.log'), 'a'])
  end

  def stop(signal = :KILL)
    Process.kill(signal, @pid)
    Process.wait(@pid)
  end

  # Waits until the agent has whole declarations of all names in the files, and DNS has those without a dead check.
  #
  # @return the ids of the instances in effect
  def await(declared)
    deadline = Time.now + PATIENCE
    @known = declared | @known
    loop do
      found = in_effect(declared)
      return found.map(&:id).sort if found && answered == healthy(found)
      raise "the agent has #{get('agent/checks')} and DNS #{answered}, but the files have #{declared}" if Time.now > deadline

      IO.select(nil, nil, nil, 0.05)
    end
  end

  private

  # While two files have the same check id, one of them stays at an earlier version.
  def in_effect(declared)
    services, checks = %w[services checks].map { |kind| get("agent/#{kind}") }
    return unless services && checks

    found = services.values.map { |service| @known.find { |one| same?(one, service, checks.values) } }
    return unless found.all? && (found.map(&:id) - declared.map(&:id)).empty?

    found if (declared - found).all? { |one| found.any? { |other| other.id != one.id && (other.checks.keys & one.checks.keys).any? } }
  end

  def same?(instance, service, checks)
    own = checks.select { |check| check['ServiceID'] == instance.id }.map { |check| check['CheckID'] }
    [instance.id, [instance.tag], instance.checks.keys.sort] == [*service.values_at('ID', 'Tags'), own.sort]
  end

  def healthy(instances)
    instances.reject { |one| one.checks.values.any? { |command| command.last.include?('&& exit 2') } }.map(&:name).uniq.sort
  end

  def answered
    Resolv::DNS.open(nameserver_port: [['127.0.0.1', @dns]], search: [], ndots: 1) do |dns|
      Role::PORTS.keys.sort.select { |name| dns.getresources("#{name}.service.consul.", Resolv::DNS::Resource::IN::SRV).any? }
    end
  end

  def get(path)
    answer = Net::HTTP.start('127.0.0.1', @http, nil) { |http| http.get("/v1/#{path}") }
    JSON.parse(answer.body) if answer.is_a?(Net::HTTPOK)
  rescue SystemCallError, EOFError
    nil
  end
end
