# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::puppet_srv' do
  describe 'a Puppet server' do
    { 'Puppet.Example.lan' => 'puppet.example.lan', 'a.pool.lan' => '*.pool.lan' }.each do |hostname, covered|
      with_params({ server: true, hostname: hostname }, discovery_puppet: { names: ['other', covered] }) do
        include_context 'on a server'

        it 'is registered under a name of its certificate' do
          expect(content(definition_file('service_x-puppet'))).to include('8140')
          expect(content(definition_file('query_x-puppet'))).to include('merge')
          expect(content(definition_file('query_x-puppet-ca'))).to include('merge')
        end
      end
    end

    [[{}, 'p.lan', true], [{}, 'ca.lan', false], [{ ca: true }, 'ca.lan', true]].each do |given, authority, registered|
      with_params({ server: true, hostname: 'p.lan', **given }, discovery_puppet: { names: ['p.lan'], authority: authority }) do
        it 'gets certificate requests only if it is the CA' do
          is_expected.to contain_discovery__service('x-puppet-ca').with_ensure(registered ? 'present' : 'absent')
        end
      end
    end

    refuses({ server: true, hostname: 'b.x' } => 'issue a certificate with b.x in dns_alt_names')
  end

  { 'p.service.consul' => 1, 'p.lan' => 0 }.each do |host, count|
    with_params({}, discovery_puppet: { servers: [host] }) do
      it('warns only of a fallback that needs discovery') { expect(warnings.grep(/no fallback.*server_list/).size).to eq count }
    end
  end

  describe 'a Puppet agent' do
    let(:changes) do
      commands = resources('Exec').select { |exec| exec.title.end_with?('in puppet.conf') }.map { |exec| exec[:command].join(' ') }
      commands.map { |command| command[/\Apuppet config (.*) --section/, 1] }
    end

    done = { ca_server: 'ca.lan', srv_domain: 'query.discovery', use_srv_records: 'true' }
    [
      ['present', {}, ['set ca_server ca.lan', 'set srv_domain query.discovery', 'set use_srv_records true']],
      ['present', done, []],
      ['absent', done, ['delete use_srv_records', 'delete srv_domain']],
      ['absent', { srv_domain: 'example.lan' }, []]
    ].each do |state, settings, expected|
      with_params({ ensure: state }, discovery_puppet: { authority: 'ca.lan', config: '/p.conf', settings: settings }) do
        it('changes only the settings that differ') { expect(changes).to eq expected }
        it { is_expected.not_to contain_file(definition_file('query_x-puppet')) } if state == 'absent'
      end
    end
  end
end
