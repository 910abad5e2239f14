# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::policy' do
  file = definition_file('policy_x')
  let(:title) { 'x' }

  context 'on a server' do
    include_context 'on a server'

    with_params(pp_roles: 'web', reserve_services: 'web', own_address: true) do
      it { expect(content(file)).to eq json(policies: [{ name: 'x', pp_roles: ['web'], reserve_services: ['web'], own_address: true }]) }
    end

    with_params(description: 'd', certnames: '*.lan', pp_roles: ['web'], pp_auth_roles: 'ops', read_keys: ['a/', 'b/'], write_keys: 'b/',
                sessions: true, operator: 'read', read_events: '', write_events: 'deploy', write_nodes: 'db',
                rules: { key_prefix: { 'a/secret/' => { policy: 'deny' } } }) do
      it 'adds the short parameters to the rules of a hash' do
        rules = { key_prefix: { 'a/' => { policy: 'list' }, 'b/' => { policy: 'write' }, 'a/secret/' => { policy: 'deny' } },
                  event_prefix: { '' => { policy: 'read' }, 'deploy' => { policy: 'write' } },
                  node_prefix: { 'db' => { policy: 'write' } }, session_prefix: { '' => { policy: 'write' } }, operator: 'read' }
        expect(content(file))
          .to eq json(policies: [{ name: 'x', description: 'd', certnames: ['*.lan'], pp_roles: ['web'], pp_auth_roles: ['ops'],
                                   rules: rules }])
      end

      it { is_expected.to contain_file(file).with_validate_cmd(/--as-configuration '%'/).without_notify }
    end

    with_params(rules: 'acl = "read" # why', sessions: 'own', write_keys: 'a"b') do
      it 'adds lines to HCL' do
        expect(content(file)).to eq json(policies: [{ name: 'x', rules: <<~'HCL'.chomp }])
          acl = "read" # why
          session "${certname}" { policy = "write" }
          key_prefix "a\"b" { policy = "write" }
        HCL
      end
    end

    refuses(
      { certnames: 'a' } => 'grants nothing: set rules',
      { sessions: true, rules: '{}' } => 'write the rules as a hash or as HCL',
      { sessions: true, pp_roles: '' } => "parameter 'pp_roles'"
    )

    context 'with a blank in the title' do
      let(:title) { 'a b' }

      refuses({ sessions: true } => 'has an invalid name')
    end
  end

  context 'on a client agent' do
    let(:params) { { sessions: true } }

    it { expect(warnings.first).to include('declare it on the servers') }
    it { is_expected.to contain_file(file).with_ensure('absent') }
  end
end
