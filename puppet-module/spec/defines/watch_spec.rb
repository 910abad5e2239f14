# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::watch' do
  file = definition_file('watch_x')
  let(:title) { 'x' }

  {
    { type: 'service', service: 'web', service_tag: 'v1', passingonly: true, datacenter: 'home', args: ['/usr/local/bin/upstreams', 5] } =>
      { type: 'service', service: 'web', tag: 'v1', passingonly: true, datacenter: 'home', args: ['/usr/local/bin/upstreams', '5'] },
    { type: 'keyprefix', keyprefix: 'web/', handler: 'sort > /run/web', timeout: 5 } =>
      { type: 'keyprefix', prefix: 'web/', handler: 'sort > /run/web', timeout: '5s' },
    { type: 'event', event_name: 'deploy', handler: 'deploy' } => { type: 'event', name: 'deploy', handler: 'deploy' },
    { type: 'checks', state: 'critical', scope: 'cluster', stale: true, method: 'PUT', http: 'https://chat.example.lan/ops',
      header: { 'Accept' => 'a/b' }, timeout: '20s', tls_skip_verify: true } =>
      { type: 'checks', state: 'critical', scope: 'cluster', stale: true, handler_type: 'http',
        http_handler_config: { header: { 'Accept' => ['a/b'] }, method: 'PUT', path: 'https://chat.example.lan/ops', timeout: '20s',
                               tls_skip_verify: true } }
  }.each do |params, written|
    with_params(params) { it('writes the keys of the agent') { expect(content(file)).to eq json(watches: [written]) } }
  end

  [
    { args: ['/usr/bin/tell', sensitive('s3cr3t')] },
    { args: sensitive(['/usr/bin/tell', 's3cr3t']) },
    { handler: sensitive('tell s3cr3t') },
    { http: sensitive('http://admin:s3cr3t@localhost/') },
    { http: 'http://localhost/', header: { 'Authorization' => sensitive('s3cr3t') } },
    { http: 'http://localhost/', header: sensitive('Authorization' => 's3cr3t') }
  ].each { |params| with_params(type: 'nodes', **params) { include_examples 'a file with a secret', file } }

  with_params(type: 'nodes', handler: 'x', token: 's3cr3t') do
    it { expect(content(file)).to include('"token": "s3cr3t"') }
    it { is_expected.to hide_file(file) }

    context 'when all users may read the file' do
      let(:pre_condition) { "class { 'discovery': config_mode => '0644' }" }

      it 'warns and does not write the token' do
        expect(warnings.first).to end_with('set config_mode to 0640')
        expect(content(file)).not_to include('s3cr3t')
      end
    end
  end

  with_params(ensure: 'absent') do
    let(:pre_condition) { "class { 'discovery': watches => { 'other' => { 'type' => 'nodes', 'handler' => 'x' } } }" }

    it { is_expected.to contain_file(file).with_ensure('absent') }
    it('needs no exec for changed watches') { is_expected.to have_exec_resource_count(0) }
  end

  with_params(type: 'nodes', handler: 'x') do
    it 'is validated as configuration' do
      is_expected.to contain_file(file).with_validate_cmd(
        "/usr/bin/test ! -x '/usr/bin/discovery' || '/usr/bin/discovery' validate --as-configuration '%' || /usr/bin/test $? -ne 1"
      )
    end
  end

  refuses(
    {
      { args: ['x'] } => "has no type: set one, such as type => 'service'",
      { type: 'key', args: ['x'] } => "has the type 'key', which needs the parameter 'key': set that parameter",
      { type: 'keyprefix', args: ['x'] } => "has the type 'keyprefix', which needs the parameter 'keyprefix'",
      { type: 'service', args: ['x'] } => "has the type 'service', which needs the parameter 'service'",
      { type: 'nodes', key: 'a', args: ['x'] } => "sets 'key', which does not apply to the type 'nodes': remove 'key'",
      { type: 'checks', service: 'a', state: 'any', args: ['x'] } =>
        "sets both 'service' and 'state', but a watch of checks accepts only one of them: remove one",
      { type: 'nodes' } => 'needs exactly one of args, handler and http, and has none of them: add one',
      { type: 'nodes', args: ['x'], handler: 'x' } => 'and has args and handler: declare one watch for each',
      { type: 'nodes', args: ['x'], method: 'PUT' } => "sets 'method', which applies only with 'http': remove 'method' or set 'http'",
      { type: 'connect_roots', args: ['x'] } => "parameter 'type' expects",
      { type: 'nodes', args: 'x -y' } => "parameter 'args' expects",
      { type: 'nodes', args: ['x'], scope: 'a' } => "parameter 'scope' expects"
    },
    containing('Discovery::Watch[')
  )
  refuses({ type: 'nodes', args: ['x'], prefix: 'a' } => "no parameter named 'prefix'")
end
