# frozen_string_literal: true

# Runs the clients of a machine, and answers each HTTP request on port 9000 with what is true of the
# machine and what its agent shows. A process in the container for each question would cost far more.
require 'json'
require 'net/http'
require 'resolv'
require 'socket'

HOST = Socket.gethostname[/\w+/]
ERRORS = Queue.new
SUMMARY = '/var/cache/puppet/public/last_run_summary.yaml'

def request(port, method, path, body = nil, timeout: 20)
  Net::HTTP.start('127.0.0.1', port, read_timeout: timeout, max_retries: 0) do |http|
    http.send_request(method, path, body, 'Content-Type' => 'application/json')
  end
rescue SystemCallError, IOError, Timeout::Error => e
  Struct.new(:code, :body).new(e.class.name, e.message)
end

def read(path)
  File.exist?(path) ? File.read(path) : ''
end

def host(node)
  node[/\w+/]
end

def client(interval)
  Thread.new do
    loop do
      error = yield
      ERRORS << error if error
      sleep interval
    end
  end
end

# Holds a lock, as a primary database does. Consul, too, answers 500 during an election.
def lock_client
  session = nil
  client(1) do
    created = request(8500, 'PUT', '/v1/session/create', '{"LockDelay": "1ms", "Checks": ["serfHealth"]}') unless session
    session = JSON.parse(created.body)['ID'] if created&.code == '200'
    next unless session

    reply = request(8500, 'PUT', "/v1/kv/locks/#{session}?acquire=#{session}", '')
    lost = reply.body.match?(/^false|invalid session/)
    session = nil if lost
    "lock: #{reply.code} #{reply.body}" if lost || !%w[200 500].include?(reply.code)
  end
end

def balancer_client
  client(0.2) do
    code = request(8080, 'GET', '/').code
    "balancer: #{code}" unless code == '200'
  end
end

def dns
  Resolv::DNS.open(nameserver_port: [['127.0.0.1', 8600]]) do |resolver|
    resolver.timeouts = [5, 5]
    resolver.getresources('web.service.discovery.', Resolv::DNS::Resource::IN::SRV).map { host(_1.target.to_s) }
  end
end

def view(path)
  Thread.new do
    reply = request(8500, 'GET', path, timeout: 2)
    yield JSON.parse(reply.body) if reply.code == '200'
  end
end

def instances_shown
  {
    'the page' => view('/v1/health/service/web?include-absent') do |all|
      all.select { |each| each['Checks'].all? { _1['Status'] != 'critical' } }.map { host(_1['Node']['Node']) }
    end,
    'why' => view('/v1/agent/why/web') { |why| why['Instances'].select { _1['Answered'] }.map { host(_1['Node']) } },
    'the timeline' => view('/v1/timeline?service=web&kind=instance.entered,instance.left&repeats=true&limit=1000') do |page|
      page['Events'].reverse.to_h { [host(_1['Node']), _1['Action']] }.select { |_, action| action == 'entered' }.keys
    end
  }
end

# `status` and `fleet` print these routes. A view that gets no answer is nil.
def views
  instances = instances_shown
  {
    Status: view('/v1/overview') { _1['Report']['Status'] },
    Fleet: view('/v1/fleet/puppet') { |fleet| fleet['Machines'].to_h { [host(_1['Node']), _1] } },
    Voters: view('/v1/operator/raft/configuration') { |raft| raft['Servers'].select { _1['Voter'] }.map { host(_1['Node']) } }
  }.transform_values(&:value).merge(Instances: instances.transform_values(&:value))
end

# The summary of the last run that had neither --tags nor another manifest.
def whole_run
  summary = read(SUMMARY)
  @whole_run = summary.match?(/^  (partial: 1|run_mode: user)/) ? @whole_run.to_s : summary
end

# A run is read before its effects, so that it is never reported without them.
def truth
  idle = File.exist?('/run/puppet/agent.pid') && !File.exist?('/var/cache/puppet/state/agent_catalog_run.lock')
  summary = whole_run
  {
    Idle: idle,
    Run: Time.at(summary[/^  last_run: (\d+)/, 1].to_i).utc.strftime('%FT%TZ'),
    Changed: summary.match?(/^  changed: [1-9]/),
    Serves: HOST.start_with?('web') && request(80, 'GET', '/').code == '200',
    Commit: read('/etc/nginx/sites-available/default')[/ 200 (\S+);/, 1].to_s,
    Pool: read('/etc/haproxy/haproxy.cfg').scan(/^ *server (\w+)/).flatten,
    Mails: read('/var/log/mail').gsub(/\r?\n[ \t]+/, ' ').scan(/^Subject: (.*?)\r?$/).flatten,
    Errors: Array.new(ERRORS.size) { ERRORS.pop }.uniq
  }
end

lock_client if HOST.start_with?('web')
balancer_client if HOST == 'c'
Socket.tcp_server_loop(9000) do |socket|
  socket.gets("\r\n\r\n")
  body = truth.merge({ Dns: dns }, HOST == 'c' ? views : {}).to_json
  socket.write("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: #{body.bytesize}\r\n\r\n#{body}")
rescue SystemCallError => e
  warn e
ensure
  socket.close
end
