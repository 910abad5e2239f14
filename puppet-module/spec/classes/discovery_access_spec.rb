# frozen_string_literal: true

require 'spec_helper'

describe 'discovery' do
  url = 'https://ca.example.lan:8140/crl'
  signed = { certname: 'a.lan', crl_url: url }

  describe 'default certificates' do
    with_params({}, discovery_host: signed) do
      it 'negotiates TLS with the certificate of Puppet' do
        files = { ca_file: '/etc/discovery/tls/ca.pem', cert_file: '/etc/discovery/tls/cert.pem',
                  crl_file: '/etc/discovery/tls/crl.pem', key_file: '/etc/discovery/tls/key.pem' }
        is_expected.to contain_file(config_file)
          .with_content(json(data_dir: '/var/lib/discovery', tls: { internal_rpc: { negotiate: true }, defaults: files }))
      end

      it 'restarts the agent for another certname, once it has its configuration' do
        is_expected.to contain_file('/etc/discovery/tls/certname').that_requires("File[#{config_file}]").that_notifies('Service[discovery]')
      end

      context 'when the node is authenticated' do
        let(:node) { 'b.lan' }

        it('names its trusted certname') { expect(content('/etc/discovery/tls/certname')).to eq "b.lan\n" }
      end

      context 'when the node has no trusted certname' do
        let(:node) { 'untrusted.lan' }

        it 'names the certname of the fact' do
          untrusted = Puppet::Context::TrustedInformation.new(false, nil, {})
          allow(Puppet::Context::TrustedInformation).to receive(:new).and_return(untrusted)
          expect(content('/etc/discovery/tls/certname')).to eq "a.lan\n"
        end
      end
    end

    {
      { retry_join: '192.0.2.1' } => [true, true],
      { crl_url: false } => [true, false],
      { crl_url: 'https://other/' } => [true, false],
      { config_hash: { crl_url: '' } } => [true, false],
      { tls: 'puppet', tls_stage: 'certificates_only' } => [true, true],
      { tls: 'puppet', tls_stage: 'outgoing' } => [true, true],
      { tls: 'puppet' } => [true, true],
      { tls_negotiate: false } => [false, false],
      { install_method: 'none' } => [false, false],
      { install_method: 'none', tls_negotiate: true } => [true, false],
      { tls: { defaults: { cert_file: '/c' } } } => [false, false],
      { config_hash: { ca_file: '/c' } } => [false, false]
    }.each do |params, (negotiates, asks_ca)|
      with_params({ server: true, **params }, discovery_host: signed) do
        it "#{negotiates ? 'negotiates' : 'does not negotiate'} and #{asks_ca ? 'asks' : 'does not ask'} Puppet's CA" do
          expect(content(config_file).include?('"negotiate": true')).to be negotiates
          expect(content(config_file).include?(url)).to be asks_ca
        end
      end
    end

    [{ crl_url: url }, { certname: 'a.lan', own_tls: true }].each do |host|
      with_params({ server: true }, discovery_host: host) do
        it 'writes no TLS keys' do
          is_expected.to contain_file(config_file).with_content(json(data_dir: '/var/lib/discovery', server: true))
        end
      end
    end

    %w[certificates_only outgoing].each do |stage|
      with_params({ tls: 'puppet', tls_stage: stage, tls_negotiate: false, retry_join: '192.0.2.1' }, discovery_host: signed) do
        it 'requires a certificate only for HTTPS' do
          expect(JSON.parse(content(config_file))['tls'])
            .to match('defaults' => satisfy { |keys| keys.size == 4 }, 'internal_rpc' => { 'negotiate' => true },
                      'https' => { 'verify_incoming' => true })
        end
      end
    end

    urls = [url, 'https://second.example.lan:8140/crl']
    with_params({ server: true }, discovery_host: signed.merge(crl_urls: urls)) do
      it('writes every address of the lists') { expect(JSON.parse(content(config_file))).to include('crl_url' => urls) }
    end
  end

  describe "Puppet's directories" do
    def settings(file)
      content(file).lines(chomp: true).grep(/=/)
    end

    with_params({}, discovery_host: { ssldir: '/srv/ssl', state_dirs: ['/srv/public', '/srv/state'] }) do
      it 'passes them to the units' do
        expect(settings('/etc/default/discovery-puppet'))
          .to eq ['DISCOVERY_PUPPET_SSL="/srv/ssl"', 'DISCOVERY_PUPPET_DIRS="/srv/public /srv/state"']
        expect(settings('/etc/systemd/system/discovery-tls.path.d/puppet.conf'))
          .to eq ['PathChanged=/srv/ssl', 'PathChanged=/srv/ssl/certs', 'PathChanged=/srv/ssl/private_keys']
        expect(settings('/etc/systemd/system/discovery-puppet.path.d/puppet.conf')).to eq ['PathChanged=/srv/public',
                                                                                           'PathChanged=/srv/state']
      end
    end

    with_params({}, discovery_host: { ssldir: '/srv/ssl' }, discovery_puppet: { config: '/srv/puppet.conf' }) do
      it 'passes the path of puppet.conf' do
        expect(settings('/etc/default/discovery-puppet')).to include('DISCOVERY_PUPPET_CONF="/srv/puppet.conf"')
      end
    end

    with_params({ data_dir: '/srv/my data' }, discovery_host: { ssldir: '/srv/ssl' }) do
      it { expect(settings('/etc/default/discovery-puppet')).to include('DISCOVERY_AGENT_DATA="/srv/my data"') }
    end

    ['/srv/my ssl', '/srv/*', '/srv/%h', "/srv\nLD_PRELOAD=/x"].each do |directory|
      with_params({}, discovery_host: { ssldir: directory, state_dirs: ['/srv/state'] }) do
        it 'does not pass a directory that the units would misread' do
          expect(settings('/etc/default/discovery-puppet')).to eq ['DISCOVERY_PUPPET_DIRS="/srv/state"']
          expect(settings('/etc/systemd/system/discovery-tls.path.d/puppet.conf')).to be_empty
        end
      end
    end
  end

  describe 'protection of the key' do
    [{}, { protect_tls_key: false }, { tls: 'puppet' }].each do |params|
      with_params(params, discovery_host: signed) do
        it { is_expected.to contain_file('/etc/discovery/tls/protect-key').with_ensure('file') }
        it { is_expected.to contain_file(drop_in('protected-key')).with_ensure('link') }
      end
    end

    with_params({ tls_negotiate: false, protect_tls_key: true }, discovery_host: signed) do
      it { is_expected.to contain_file(drop_in('protected-key')).with_ensure('absent') }
    end

    # Only the package's unit passes the key to the agent.
    with_params({ tls: 'puppet', service_name: 'own' }, discovery_host: signed) do
      it { is_expected.to contain_file('/etc/discovery/tls/protect-key').with_ensure('absent') }
    end
  end

  describe 'the proxy' do
    let(:file) { '/etc/default/discovery-proxy' }

    with_params({}) { it { is_expected.to contain_file(file).with_ensure('absent') } }

    with_params(proxy: sensitive('http://u:p%2F@p.lan:3128'), no_proxy: ['lan', '10.0.0.0/8']) do
      it { is_expected.to contain_file(file).with_mode('0600').that_notifies('Service[discovery]') }
      it { expect(content(file)).to end_with("https_proxy='http://u:p%2F@p.lan:3128'\nno_proxy='lan,10.0.0.0/8'\n") }
    end

    refuses(
      {
        { proxy: 'socks5://u:sesame@p.lan' } => 'proxy is not a URL',
        { proxy: "http://u:sesame'@p.lan" } => 'proxy is not a URL',
        { proxy: 'http://p.lan', install_method: 'none' } => 'proxy needs the systemd unit'
      },
      /(?!.*sesame)/m
    )
  end

  describe 'access control and the audit log' do
    let(:facts) { { discovery_host: {} } }

    with_params(config_defaults: {}, hardened: true, access: { mode: 'enforcing', max_stale: 60 },
                acl: { enabled: true, token_ttl: '30' }, audit_log: { path: '/var/log/discovery/audit.jsonl' }) do
      it 'writes them in the form that the agent reads' do
        is_expected.to contain_file(config_file).with_content(
          json(access: { mode: 'enforcing', max_stale: '60s' }, acl: { enabled: true, token_ttl: '30s' },
               audit: { path: '/var/log/discovery/audit.jsonl' })
        )
      end

      it { is_expected.to contain_file(drop_in('places')).with_content(containing("ReadWritePaths='-/var/log/discovery'")) }
    end
  end

  describe 'secrets' do
    [
      { acl: { tokens: { agent: 's3cr3t' } } },
      { acl: { tokens: { agent: sensitive('s3cr3t') } } },
      { acl: sensitive('tokens' => { 'agent' => 's3cr3t' }) },
      { config_hash: { acl: { tokens: { master: 's3cr3t' } } } },
      { config_hash: { acl_token: 's3cr3t' } },
      { config_hash: { watches: [{ token: 's3cr3t' }] } },
      { config_hash: sensitive('node_meta' => { 'key' => 's3cr3t' }) },
      { config_hash: { encrypt: 's3cr3t' } },
      { config_hash: { encrypt: sensitive('s3cr3t') } },
      { server: true, bootstrap_expect: 1, config_hash: { consul_mirror: { token: 's3cr3t' } } },
      { config_hash: { zone_transfer: { secondaries: [{ key_name: 'k', key_secret: 's3cr3t' }] } } }
    ].each do |params|
      with_params(params) do
        it 'writes the secret and hides the file' do
          expect(content(config_file)).to include('"s3cr3t"')
          is_expected.to hide_file(config_file)
        end
      end
    end

    refuses({ server: true, bootstrap_expect: 1, config_hash: { consul_mirror: { token: 's3cr3t' } }, config_mode: '0644' } =>
      'consul_mirror has a token')
  end
end
