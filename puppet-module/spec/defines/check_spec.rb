# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::check' do
  file = definition_file('check_x')
  let(:title) { 'x' }

  {
    'every argument of a command separately' => [
      { args: ['/usr/lib/nagios/plugins/check_load', '-w', 5], interval: '1m', timeout: 20 },
      { args: ['/usr/lib/nagios/plugins/check_load', '-w', '5'], interval: '1m', timeout: '20s' }
    ],
    'a script as an argument of the shell' => [
      { script: 'test -f /run/up || exit 2', interval: 30 },
      { args: ['/bin/sh', '-c', 'test -f /run/up || exit 2'], interval: '30s' }
    ],
    'all parameters of a request' => [
      { id: 'x', service_id: 'web', status: 'passing', interval: '10s', http: 'https://localhost/health', method: 'POST', body: '{}',
        tls_skip_verify: true, header: { 'Host' => 'www.example.lan', 'Accept' => ['a/b', 'c/d'] } },
      { service_id: 'web', status: 'passing', interval: '10s', http: 'https://localhost/health', method: 'POST', body: '{}',
        tls_skip_verify: true, header: { 'Host' => ['www.example.lan'], 'Accept' => ['a/b', 'c/d'] } }
    ],
    'a TTL without an interval' => [{ ttl: '90', notes: '' }, { ttl: '90s', notes: '' }],
    "a check of Puppet's runs" => [{ puppet: {}, interval: '1m', service_id: 'runs' }, { puppet: {}, interval: '1m', service_id: 'runs' }],
    "the options of a check of Puppet's runs" => [
      { puppet: { max_age: 7200, state_dir: '/srv/state' }, interval: '1m', service_id: 'runs' },
      { puppet: { max_age: '7200s', state_dir: '/srv/state' }, interval: '1m', service_id: 'runs' }
    ],
    'thresholds as numbers' => [
      { ttl: 90, success_before_passing: '3', failures_before_critical: 2 },
      { ttl: '90s', success_before_passing: 3, failures_before_critical: 2 }
    ],
    'a command in a container without the shell' => [
      { docker_container_id: 'db', args: ['/bin/check'], shell: '/bin/bash', interval: 5 },
      { docker_container_id: 'db', args: ['/bin/check'], interval: '5s' }
    ],
    'the keys for TLS, retries and flapping' => [
      { tcp: 'localhost:636', tcp_use_tls: true, tls_expiry_warning: '336h', interval: '1m', failures_before_critical: 3,
        retry_interval: 2, deregister_critical_service_after: '90m', high_flap_threshold: 50, hold_while_flapping: true },
      { tcp: 'localhost:636', tcp_use_tls: true, tls_expiry_warning: '336h', interval: '1m', failures_before_critical: 3,
        retry_interval: '2s', deregister_critical_service_after: '90m', high_flap_threshold: 50, hold_while_flapping: true }
    ]
  }.each do |what, (params, written)|
    with_params(params) { it("writes #{what}") { expect(content(file)).to eq json(check: { id: 'x', name: 'x', **written }) } }
  end

  [
    { header: { 'Authorization' => sensitive('s3cr3t') }, http: 'http://localhost/' },
    { header: sensitive('Authorization' => 's3cr3t'), http: 'http://localhost/' },
    { body: sensitive('s3cr3t'), http: 'http://localhost/' },
    { http: sensitive('http://admin:s3cr3t@localhost/') },
    { args: ['/usr/bin/check', sensitive('s3cr3t')] },
    { args: sensitive(['/usr/bin/check', 's3cr3t']) },
    { script: sensitive('check s3cr3t') }
  ].each { |params| with_params(interval: 10, **params) { include_examples 'a file with a secret', file } }

  with_params(ttl: 10, token: 's3cr3t') do
    it 'warns and does not write the token' do
      expect(warnings).to eq ["discovery: Discovery::Check['x'] has a token, which Puppet leaves out " \
                              'because a definition in a file needs no token']
      expect(content(file)).not_to include('s3cr3t')
    end
  end

  with_params(ensure: 'absent') { it { is_expected.to contain_file(file).with_ensure('absent') } }

  refuses(
    {
      { notes: 'x' } => 'needs exactly one of args, script, http, tcp, ttl, puppet, resolver, grpc, h2ping, udp, os_service, ' \
                        'docker_container_id and alias_service, and has none of them: add one',
      { tcp: 'a:1', ttl: 10 } => 'has tcp and ttl: declare one check for each',
      { args: ['a'], script: 'a', interval: 1 } => 'has args and script: declare one check for each',
      { tcp: 'a:1' } => "has tcp and no interval: set the time between two runs, such as interval => '10s'",
      { script: 'a' } => 'has script and no interval',
      { ttl: 10, interval: 10 } => 'has ttl and interval, but such a check waits for status reports and never runs: remove interval',
      { ttl: 10, timeout: 10 } => 'remove timeout',
      { tcp: 'a:1', interval: 1, method: 'GET' } =>
        "sets 'method', which does not apply to a check with 'tcp': remove 'method' or use 'http'",
      { udp: 'a:1', interval: 1, tls_skip_verify: true } => "sets 'tls_skip_verify', which does not apply to a check with 'udp'",
      { docker_container_id: 'a', interval: 1 } => 'has docker_container_id and no args: set args to the program to run in the container',
      { docker_container_id: 'a', args: ['x'], udp: 'a:1', interval: 1 } => 'has udp and docker_container_id: declare one check for each',
      { alias_service: 'a', interval: 1 } =>
        'has alias_service and interval, but such a check mirrors the health of a service and never runs: remove interval',
      { alias_node: 'a', timeout: 1 } => 'remove timeout',
      { id: 'serfHealth', ttl: 10 } => "has the id serfHealth, which is reserved for the cluster's own check: choose another id",
      { puppet: { age: 1 }, interval: 1 } => "parameter 'puppet' unrecognized key 'age'",
      { puppet: {} } => 'has puppet and no interval',
      { ttl: 1, failures_before_warning: 3, failures_before_critical: 2 } => 'more failures_before_warning',
      { puppet: {}, interval: 1 } => 'has puppet and no service_id',
      { puppet: {}, ttl: 10 } => 'has ttl and puppet: declare one check',
      { tcp: 'localhost', interval: 1 } => "parameter 'tcp' expects",
      { http: 'localhost', interval: 1 } => "parameter 'http' expects",
      { ttl: '1 day' } => "parameter 'ttl' expects",
      { tcp: 'a:1', interval: 0 } => "parameter 'interval' expects",
      { args: '/bin/true -x', interval: 1 } => "parameter 'args' expects",
      { ttl: 10, status: 'maintenance' } => "parameter 'status' expects"
    },
    containing('Discovery::Check[')
  )
  refuses({ ttl: 10, h3ping: 'a' } => "no parameter named 'h3ping'")
end
