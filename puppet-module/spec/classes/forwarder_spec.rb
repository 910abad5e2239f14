# frozen_string_literal: true

require 'spec_helper'

# The acceptance tests of the project run the resolvers.
describe 'discovery::forwarder' do
  self_test = definition_file('service_discovery-resolver')
  dnsmasq = '/etc/dnsmasq.d/discovery.conf'
  servfail = '/etc/systemd/system/discovery-servfail.service'

  with_params({}, discovery_resolvers: { active: ['dnsmasq'] }) do
    let(:pre_condition) do
      "class { 'discovery': domain => 'Site.lan.', alt_domain => 'consul', client_addr => '::', ports => { dns => 8653 } }"
    end

    it 'follows the configuration of the agent' do
      expect(content(dnsmasq)).to eq <<~TEXT
        # From Puppet, class discovery::forwarder.
        server=/site.lan/::1#8653
        rebind-domain-ok=/site.lan/
        server=/consul/::1#8653
        rebind-domain-ok=/consul/
      TEXT
    end

    it { expect(content(self_test)).to include(dnsmasq) }
    it { expect(content(servfail)).to include('"::1", 8653') }

    it 'cancels no shutdown when the agent stops' do
      expect(content('/etc/systemd/system/discovery.service.d/servfail.conf')).to match(/systemctl start .*--job-mode=fail /)
    end
  end

  with_params({ resolver: 'bind' }, discovery_resolvers: { forwarding: %w[dnsmasq servfail] }) do
    it { is_expected.to contain_file(servfail).with_ensure('absent') }
  end

  with_params(resolver: 'dnsmasq') do
    let(:pre_condition) { "class { 'discovery': install_method => none }" }

    it('leaves the port to an agent that is started by other means') { is_expected.not_to contain_file(servfail) }
  end

  with_params({}, discovery_resolvers: { active: ['systemd-resolved'], systemd: 258, forwarding: ['resolved-link'] }) do
    it 'replaces the interface by a delegation' do
      is_expected.to contain_file('/etc/systemd/system/discovery-resolved.service').with_ensure('absent')
      expect(content('/etc/systemd/dns-delegate.d/discovery.dns-delegate')).to eq <<~TEXT
        # From Puppet, class discovery::forwarder.
        [Delegate]
        DNS=127.0.0.1:8600
        Domains=~discovery ~consul
        DefaultRoute=no
      TEXT
    end
  end

  context 'without a resolver' do
    it { expect(warnings).to include(/finds no resolver/) }
    it { is_expected.to contain_file(self_test).with_ensure('absent') }
  end

  with_params(resolver: 'bind', bind_options_file: false) do
    it "leaves BIND's options alone" do
      is_expected.to contain_file('/etc/bind/discovery.options').with_ensure('file')
      expect(titles('Exec')).not_to include(/includes/)
    end
  end

  describe 'validate-except of BIND' do
    [
      ['Rocky 8', {}, false], ['Rocky 8', { bind: '9.11.36' }, false], ['Rocky 8', { bind: '9.16.23' }, true], ['Rocky 9', {}, true]
    ].each do |host, resolvers, knows|
      with_params({ resolver: 'bind' }, os: Facts::HOSTS.fetch(host), discovery_resolvers: resolvers) do
        it knows ? 'is written' : 'is replaced by a warning' do
          expect(content('/etc/named/discovery.options').include?('validate-except')).to be knows
          expect(warnings.grep(/install BIND 9\.16/).empty?).to be knows
        end
      end
    end

    with_params({ resolver: 'bind' }, os: Facts::HOSTS.fetch('Rocky 8'), discovery_resolvers: { bind: '9.11.36', bind_validates: false }) do
      it { expect(warnings).to be_empty }
    end
  end

  with_params({}, os: Facts::HOSTS.fetch('AlmaLinux 9'), discovery_resolvers: { active: ['networkmanager'] }) do
    it { expect(content('/etc/NetworkManager/dnsmasq.d/discovery.conf')).to include("server=/discovery/127.0.0.1#8600\n") }
    it { expect(content(self_test)).to include('"unit": "NetworkManager"') }

    it 'restarts only the dnsmasq of NetworkManager' do
      reload = catalogue.resource('Exec', 'discovery: networkmanager reads its forwarding').to_hash.to_s
      expect(reload).to include('nmcli general reload dns-full')
      expect(reload).not_to include('restart')
    end
  end

  refuses(
    { resolver: 'bind', domains: ['lan'] } => 'which the agent does not serve: use discovery or consul',
    { resolver: 'bind', reverse_zones: ['lan'] } => 'use a name such as 10.in-addr.arpa',
    { resolver: 'bind', reverse_zones: ['10.0.0.0/8'] } => "parameter 'reverse_zones'"
  )

  context 'with an agent without DNS' do
    let(:pre_condition) { "class { 'discovery': ports => { dns => -1 } }" }

    refuses({ resolver: 'bind' } => 'needs DNS')
  end
end
