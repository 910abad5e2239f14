# frozen_string_literal: true

require 'spec_helper'

describe 'discovery' do
  Facts.supported_hosts.each do |host|
    context "on #{host}" do
      debian = host.start_with?('Debian', 'Ubuntu')

      # One catalog has the files of all resolvers: it adds those of one, and removes the others.
      let(:facts) do
        { os: Facts::HOSTS.fetch(host), discovery_resolvers: { active: ['bind'], forwarding: %w[dnsmasq networkmanager unbound] } }
      end
      let(:params) { { repository: repository } }
      let(:post_condition) do
        <<~PUPPET
          include discovery::forwarder
          discovery::check { 'disk': args => [lookup('discovery::nagios_plugins')], interval => 1 }
        PUPPET
      end

      it 'has the paths of the host' do
        expect(titles('File')).to include(
          debian ? '/etc/apt/sources.list.d/discovery.sources' : '/etc/yum.repos.d/discovery.repo',
          debian ? '/etc/bind/discovery.zones' : '/etc/named/discovery.zones',
          debian ? '/etc/unbound/unbound.conf.d/discovery.conf' : '/etc/unbound/conf.d/discovery.conf',
          '/etc/dnsmasq.d/discovery.conf', '/etc/NetworkManager/dnsmasq.d/discovery.conf'
        )
        expect(titles('File').include?('/etc/apt/discovery.asc')).to be(host == 'Debian 11')
        expect(catalogue.resource('Exec', 'discovery: bind includes the forwarding').to_hash.to_s)
          .to include(debian ? '/etc/bind/named.conf.options' : '/etc/named.conf')
        expect(content(definition_file('check_disk'))).to include(debian ? '/usr/lib/nagios/plugins' : '/usr/lib64/nagios/plugins')
      end
    end
  end
end
