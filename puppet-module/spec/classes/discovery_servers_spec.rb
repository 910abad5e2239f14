# frozen_string_literal: true

require 'spec_helper'

describe 'discovery' do
  servers = %w[a.lan b.lan c.lan]
  old = { certname: 'a.lan', features: %w[negotiate protected_key] }

  let(:node) { 'a.lan' }
  let(:facts) { { discovery_host: { certname: 'a.lan' } } }

  def written
    JSON.parse(content(config_file))
  end

  describe 'servers' do
    with_params(servers: %w[A.lan b.lan c.lan c.lan]) do
      it 'makes a listed machine a server' do
        expect(written).to include('server' => true, 'bootstrap_expect' => 3, 'retry_join' => servers, 'server_certnames' => servers)
      end

      context 'when the machine is not listed' do
        let(:node) { 'web.lan' }

        it 'makes it a client agent' do
          expect(written.except('tls', 'data_dir')).to eq('server' => false, 'retry_join' => servers, 'server_certnames' => servers)
        end
      end
    end

    with_params(servers: servers, retry_join: '192.0.2.1', server_certnames: 'x.lan', config_hash: { bootstrap_expect: 5 }) do
      it 'gives priority to explicit values' do
        expect(written).to include('retry_join' => ['192.0.2.1'], 'server_certnames' => ['x.lan'], 'bootstrap_expect' => 5, 'tls' => Hash)
      end
    end

    [{ server: false }, { bootstrap: true }].each do |params|
      with_params(servers: servers, **params) { it { expect(written).not_to include('bootstrap_expect') } }
    end

    [{ tls_negotiate: false }, { package_ensure: '0.6.0' }].each do |params|
      with_params(servers: servers, **params) { it { expect(written).not_to include('server_certnames') } }
    end

    with_params({ servers: servers, server_certnames: servers }, discovery_host: old) do
      it('writes no key that 0.6.0 refuses') { expect(written).not_to include('server_certnames') }
    end

    with_params({ servers: servers, tls: 'puppet', retry_join: '192.0.2.1' }, discovery_host: old) do
      it { expect(written).to include('server_certnames' => servers) }
    end

    refuses({ servers: ['a.lan:8301'] } => 'Discovery::Certname')
  end

  describe 'Puppet servers' do
    # rspec-puppet makes the node its own compiler.
    before do
      allow(Puppet.settings).to receive(:value_sym).and_call_original
      allow(Puppet.settings).to receive(:value_sym).with(:certname, anything).and_return('compiler.lan')
    end

    def policies
      titles('File').grep(/policy_/).map { |path| JSON.parse(content(path))['policies'].first }
    end

    def admitted
      policies.flat_map { |policy| policy.fetch('certnames', []) }
    end

    puppet = { servers: %w[puppet.service.consul puppet 192.0.2.1 *.lan Second.lan], authority: 'ca.lan' }
    known = { discovery_host: { certname: 'a.lan' }, discovery_puppet: puppet }

    with_params({ servers: servers }, known) do
      it('admits the compiler and the qualified names') { expect(admitted).to match_array(%w[compiler.lan second.lan ca.lan]) }
      it { expect(policies).to all(include('reserve_services' => ['x-puppet*'])) }
      it { expect(policies.last['rules']).to include('operator' => 'write', 'key_prefix' => { '' => { 'policy' => 'write' } }) }

      it 'keeps the files of other compilers' do
        pattern = catalogue.resource('File', '/etc/discovery/puppet.d')[:ignore]
        expect(titles('File').count { |path| File.fnmatch(pattern, File.basename(path)) }).to eq 3
      end
    end

    with_params({ servers: servers, puppet_servers: %w[one.lan] }, known) do
      it { expect(admitted).to match_array(%w[compiler.lan one.lan]) }
      it { expect(warnings).to include(/compiler.lan has compiled this catalog/) }
      it { is_expected.to contain_file('/etc/discovery/puppet.d').without_ignore }
    end

    with_params({ servers: servers }, discovery_host: old) { it { expect(admitted).to eq ['compiler.lan'] } }
    with_params({ servers: servers, tls: 'puppet' }, discovery_host: old) { it { expect(policies).to be_empty } }

    with_params({ servers: %w[b.lan] }, known) do
      it { expect(policies).to be_empty }
      it { expect(written).not_to include('access') }
    end

    with_params({ access: { trusted_users: ['postgres'] } }, discovery_host: old, discovery_puppet: { is_server: true }) do
      it { expect(written['access']).to eq('trusted_users' => %w[postgres puppet]) }
    end

    with_params(puppet_servers: %w[a.lan]) { it { expect(written['access']).to eq('trusted_users' => %w[puppet]) } }
  end
end
