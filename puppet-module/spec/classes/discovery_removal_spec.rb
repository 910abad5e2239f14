# frozen_string_literal: true

require 'spec_helper'

describe 'discovery' do
  describe 'removal of a server' do
    server = { ensure: 'absent', repository: repository, server: true, hardened: true, status_fact: true }
    let(:post_condition) do
      <<~PUPPET
        discovery::service { 'web': port => 80 }
        discovery::remote_datacenter { 'paris': servers => 'p.lan', ca => '-----BEGIN CERTIFICATE-----' }
      PUPPET
    end

    with_params(server) do
      {
        %w[Service discovery] => 'the agent leaves its cluster',
        %w[Package discovery] => 'Service[discovery]',
        ['File', config_file] => 'Package[discovery]',
        ['File', definition_file('service_web')] => 'Removal',
        ['File', '/etc/discovery/puppet.d/datacenter_paris.pem'] => 'Removal'
      }.each do |(type, title), earlier|
        it("removes #{type}[#{title}] after #{earlier}") do
          expect([catalogue.resource(type, title)[:require]].join(', ')).to include(earlier)
        end
      end
    end

    [['Debian 13', false, 'absent'], ['Debian 13', true, 'purged'], ['Rocky 9', true, 'absent']].each do |host, purge, state|
      with_params(server.merge(purge_data: purge), os: Facts::HOSTS.fetch(host)) do
        it { is_expected.to contain_package('discovery').with_ensure(state) }
      end
    end

    with_params(server, os: Facts::HOSTS.fetch('Debian 13'), discovery_resolvers: { active: ['dnsmasq'], forwarding: ['dnsmasq'] },
                        discovery_puppet: { config: '/puppet.conf', settings: { srv_domain: 'query.discovery' } }) do
      let(:post_condition) { "#{super()}include discovery::forwarder, discovery::puppet_srv" }

      it 'stops the resolver and Puppet from asking the agent' do
        is_expected.to contain_file('/etc/dnsmasq.d/discovery.conf').with_ensure('absent')
        expect(catalogue.resource('Exec', 'discovery: srv_domain in puppet.conf')[:command]).to include('delete')
      end
    end
  end

  describe 'removal of the agent through which Puppet finds its server' do
    check = 'discovery: Puppet finds its server without the agent'
    forwarded = { discovery_resolvers: { forwarding: ['dnsmasq'] } }

    with_params({ ensure: 'absent' }, forwarded.merge(discovery_puppet: { servers: ['p.service.consul'] })) do
      let(:post_condition) { 'include discovery::forwarder' }

      it { is_expected.to contain_exec(check).with_environment(/is refused.*server_list = p.service.consul,HOST/) }
      it { is_expected.to contain_exec(check).with_unless(%r{hosts.*p.service.consul.*grep.*consul.*/dnsmasq.d/}) }
      it { is_expected.to contain_exec('discovery: the agent leaves its cluster').that_requires("Exec[#{check}]") }
      it { is_expected.to contain_discovery__forwarding('dnsmasq').that_requires("Exec[#{check}]") }
    end

    with_params({ ensure: 'absent' }, forwarded.merge(discovery_puppet: { servers: ['p.service.consul', 'p.lan'] })) do
      it { is_expected.not_to contain_exec(check) }
    end

    with_params({ ensure: 'absent' }, discovery_puppet: { servers: ['p.service.consul'] }) do
      it('only warns if another machine may answer') { expect(warnings).to include(/may get no further catalog/) }
    end
  end

  describe 'removal of an agent that is installed by other means' do
    let(:params) { { ensure: 'absent', install_method: 'none' } }

    %w[Package Service Exec].each { |type| it("has no #{type}") { expect(titles(type)).to be_empty } }
    it { is_expected.not_to contain_class('discovery::certificates_removal') }
  end
end
