# frozen_string_literal: true

require 'spec_helper'

describe 'discovery' do
  describe 'directories' do
    with_params(install_method: 'none') do
      it 'purges only the directory with the definitions of Puppet' do
        expect(titles('File'))
          .to eq %w[/etc/discovery /etc/discovery/conf.d /etc/discovery/puppet.d /etc/discovery/agent.json /etc/discovery/status-fact]
        is_expected.to contain_file('/etc/discovery/puppet.d').only_with(ensure: 'directory', mode: '0755', purge: true, recurse: true,
                                                                         force: true)
        is_expected.to contain_file('/etc/discovery').only_with(ensure: 'directory', mode: '0755')
        is_expected.to contain_file('/etc/discovery/conf.d').only_with(ensure: 'directory', mode: '0755')
      end
    end

    with_params(purge_config_dir: false) do
      it { is_expected.to contain_file('/etc/discovery/puppet.d').with(purge: false, recurse: false) }
    end

    with_params(install_method: 'none', config_dir: '/tmp/try', data_dir: '/tmp/try/data') do
      let(:post_condition) { "discovery::service { 'x': }" }

      it 'manages only its own directory and no owner, for an unprivileged run' do
        is_expected.to have_package_resource_count(0)
        is_expected.to have_service_resource_count(0)
        expect(titles('File')).to all(start_with('/tmp/try'))
        titles('File').each { |path| is_expected.to contain_file(path).without_owner.without_group }
      end
    end

    with_params(install_method: 'none', config_owner: 'root', group: 'discovery', config_mode: '0440', definition_mode: '0444',
                directory_mode: '0750', manage_data_dir: true, data_dir_mode: '0700') do
      let(:post_condition) { "discovery::service { 'x': }" }

      modes = { '/etc/discovery' => '0750', '/etc/discovery/conf.d' => '0750', '/etc/discovery/puppet.d' => '0750',
                config_file => '0440', definition_file('service_x') => '0444', '/var/lib/discovery' => '0700' }
      modes.each { |path, mode| it { is_expected.to contain_file(path).with(mode: mode, owner: 'root', group: 'discovery') } }
      it { expect(titles('File')).to contain_exactly(*modes.keys, '/etc/discovery/status-fact') }
    end

    with_params({}) { it { is_expected.to contain_file('/etc/discovery/status-fact').with_ensure('absent') } }
    with_params(status_fact: true) { it { is_expected.to contain_file('/etc/discovery/status-fact').with_ensure('file') } }

    with_params(services: { a: { port: 1 } }, checks: { b: { script: 'true', interval: 10 } }) do
      %w[service_a check_b].each { |name| it { is_expected.to contain_file(definition_file(name)).without_notify } }
    end
  end

  describe 'configuration' do
    with_params(config_defaults: { log_level: 'warn', domain: 'a', ports: { dns: 1 } },
                config_hash: { domain: 'b', datacenter: 'x', ports: { http: '2' } }, datacenter: 'y', ports: { dns: '53' }) do
      it 'prefers parameters to config_hash, and that to the defaults' do
        is_expected.to contain_file(config_file).with_content(json(datacenter: 'y', domain: 'b', log_level: 'warn',
                                                                   ports: { dns: 53, http: 2 }))
      end
    end

    with_params(config_hash: { settle_run: '20', puppet_state_dir: '/srv/state', bootstrap_expect: '1', recursors: '192.0.2.53',
                               settle_new: 5, settle_removed: '1m', node_meta: { rack: 7, row: :undef }, bind_addr: :undef,
                               acl: { enabled: false }, telemetry: { disable_hostname: true } }) do
      it 'writes values in the form that the agent reads' do
        is_expected.to contain_file(config_file).with_content(
          json(bootstrap_expect: 1, data_dir: '/var/lib/discovery', node_meta: { rack: '7' }, puppet_state_dir: '/srv/state',
               recursors: ['192.0.2.53'], settle_new: '5s', settle_removed: '1m', settle_run: '20s', telemetry: { disable_hostname: true })
        )
      end
    end

    with_params(recursors: '192.0.2.53', ui: true, ui_dir: :undef, config_hash: { cache: {}, ui_content_path: '/consul/' }) do
      it { expect(warnings).to eq ['discovery: the configuration has ui_content_path, which the agent ignores'] }
    end

    with_params(config_hash: { http_config: { block_endpoints: ['/v1/kv'] } }) { it { expect(warnings).to be_empty } }

    with_params(config_hash: { watches: [{ type: 'nodes', args: ['/bin/true'], token: 'x' }] }, config_mode: '0644') do
      it { expect(warnings).to include(/all users can read it/) }
    end
    with_params(config_hash: { http_config: { block_endpoint: ['/v1/kv'] } }) do
      it { expect(warnings).to include(/http_config does not match/) }
    end

    [
      ['state_max_md', 'state_max_mb', 64], ['retry-join', 'retry_join', ['server_a']], ['data_drir', 'data_dir', '/srv/discovery'],
      ['booststrap_expectt', 'bootstrap_expect', 1], %w[datacentre datacenter home]
    ].each do |written, meant, value|
      with_params(config_defaults: {}, config_hash: { written => value }) do
        it "corrects the key to #{meant} with a warning" do
          is_expected.to contain_file(config_file).with_content(/"#{meant}": /)
          expect(warnings).to eq ["discovery: the configuration has the unknown key '#{written}', which Puppet writes as '#{meant}': " \
                                  'correct it in the Puppet code']
        end
      end
    end
  end

  describe 'TLS' do
    with_params(tls: 'puppet', retry_join: ['b.example.test:8300'], server: true) do
      it "uses Puppet's certificates" do
        expect(content(config_file)).to include(
          '"key_file": "/etc/discovery/tls/key.pem"', '"verify_incoming": true', '"verify_outgoing": true',
          '"verify_server_hostname": true', '"b.example.test"', %("#{content('/etc/discovery/tls/certname').strip}")
        )
        is_expected.to contain_file('/etc/discovery/tls').with(mode: '0750', owner: 'root')
      end
    end

    # The package copies Puppet's key as long as the directory asks for it.
    removal = 'discovery::certificates_removal'
    copied = { discovery_host: { tls_copies: true } }
    with_params({}) { it { is_expected.not_to contain_class(removal) } }
    with_params({}, copied) { it { is_expected.to contain_class(removal).that_requires("File[#{config_file}]") } }
    with_params({ tls: { defaults: { ca_file: '/etc/discovery/tls/ca.pem' } } }, copied) do
      it { is_expected.not_to contain_class(removal) }
    end

    deferred = code("Deferred('join', [[]])")
    with_params({ config_hash: { encrypt: deferred } }, copied) { it { is_expected.to contain_class(removal) } }
    with_params({ config_hash: { encrypt: deferred, ca_file: '/etc/discovery/tls/own.pem' } }, copied) do
      it { is_expected.not_to contain_class(removal) }
    end

    with_params({ tls: 'puppet', tls_stage: 'certificates_only', server_certnames: 'b.x' }, discovery_host: { features: [] }) do
      it { expect(content(config_file)).not_to include('server_certnames') }
    end

    with_params(tls: 'puppet', retry_join: 'b.example.test', config_hash: { tls: { defaults: { tls_min_version: 'TLSv1_3' } } }) do
      it { expect(content(config_file)).to include('"tls_min_version": "TLSv1_3"', '"key_file": "/etc/discovery/tls/key.pem"') }
    end
  end

  describe 'fallback' do
    with_params({}) do
      it { is_expected.to contain_discovery_fallback(config_file).with(enabled: true).that_notifies('Service[discovery]') }
      it { expect(content(config_file)).not_to include('config_fallback') }
    end

    with_params(config_fallback: false) do
      it { is_expected.to contain_discovery_fallback(config_file).with(enabled: false) }
      it { expect(content(config_file)).to include('"config_fallback": false') }
    end

    with_params(restart_on_change: false) { it { is_expected.to contain_discovery_fallback(config_file).without_attempt } }
  end

  describe 'files of servers' do
    {
      'policy_x' => { policies: { x: { sessions: true } } },
      'git_sync_x' => { git_syncs: { x: { source: '/r' } } },
      'datacenter_paris' => { datacenters: { paris: { servers: ['a'] } } },
      'notify_settings' => { notifications: { contacts: ['ops@example.lan'], smtp: { username: 'u', password: sensitive('p') } } }
    }.each do |name, params|
      with_params(server: true, **params) do
        it { is_expected.to contain_file(definition_file(name)) }
        it { expect(warnings).to be_empty }
        it { is_expected.to contain_file(definition_file(name)).with_show_diff(false) } if params.key?(:notifications)
      end

      with_params(params) do
        it { is_expected.not_to contain_file(definition_file(name)) }
        it { expect(warnings).to be_empty }
      end
    end

    with_params(install_method: 'none', policies: { x: { sessions: true } }) do
      it { is_expected.to contain_file(definition_file('policy_x')) }
      it { expect(warnings).to be_empty }
    end

    channels = { pd: { url: 'http://h/', format: 'pagerduty', routing_key: sensitive('key') },
                 teams: { url: sensitive('http://t/'), format: 'teams' }, pager: { args: ['/bin/page', sensitive('word')] } }
    with_params(server: true, notifications: { channels: channels }) do
      it 'writes the sensitive values of channels' do
        expect(content(definition_file('notify_settings')).gsub(/\s/, '')).to include('"routing_key":"key"', '"http://t/"', ',"word"]')
      end
    end
  end

  describe 'a configuration that the agent would refuse' do
    short = /.{,499}\z/m
    refuses(
      {
        { config_hash: { quux: 1 } } => "has the unknown key 'quux', with which the agent would refuse to start: remove it",
        { config_hash: { retry_joining: 1 } } => "remove it or use the similar key 'retry_join'",
        { config_hash: { recusors: [], recursors: [] } } =>
          "has the key 'recursors' and the unknown key 'recusors', which is similar: keep only 'recursors'",
        { config_hash: { services: [] } } =>
          "has the key 'services', but services and checks have their own files: use discovery::service and discovery::check, " \
          'or the parameters "services" and "checks"',
        { config_hash: { verify_incoming: 'yes' } } => 'expects a Boolean value, got String',
        { config_hash: { auto_encrypt: { tls: true } } } => 'auto_encrypt, a security feature',
        { access: { mode: 'closed' } } => "entry 'mode' expects",
        { acl: { enable: true } } => "unrecognized key 'enable'",
        { config_hash: { acl: { enable: true } } } => "unrecognized key 'enable'",
        { acl: { tokens: { agent: 'x' } }, config_mode: '0644' } => 'all users could read',
        { config_hash: { enable_agent_tls_for_checks: true } } => 'a security feature',
        { tls: 'puppet', retry_join: ['a.example.test', '10.0.0.2:8300'] } =>
          'retry_join has the address 10.0.0.2, and certificates contain only names: use certnames in retry_join, ' \
          'or list the certnames of all servers in server_certnames',
        { config_hash: { ports: { http: 'x' } } } => "entry 'ports' entry 'http' expects",
        { config_hash: { server: 'yes', domain: 1 } } => "entry 'server' expects a Boolean value, got String",
        { node_name: '' } => "parameter 'node_name' expects",
        { config_dir: 'etc' } => "parameter 'config_dir' expects",
        { config_dir: '/srv/100%' } => "parameter 'config_dir' expects",
        { config_name: 'agent.hcl' } => "parameter 'config_name' expects",
        { services: { a: { prot: 1 } } } => "no parameter named 'prot'",
        { config_defaults: {}, manage_data_dir: true } => 'manage_data_dir is true and data_dir is missing: set data_dir'
      },
      short
    )
  end
end
