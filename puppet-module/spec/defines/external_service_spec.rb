# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::external_service' do
  file = definition_file('external_db')
  check = { tcp: 'db1.example.lan:1433', interval: '10s' }
  let(:title) { 'db' }

  context 'when on a server' do
    let(:pre_condition) { "class { 'discovery': server => true, bootstrap_expect => 1 }" }

    with_params(node: 'db1.example.lan', port: 1433, checks: [check], confirm: true) do
      service = { id: 'db', name: 'db', port: 1433, checks: [check], node: 'db1.example.lan', confirm: true }
      it { expect(content(file)).to eq json(external_services: [service]) }
    end

    with_params(node: 'db1', ensure: 'absent') do
      it { is_expected.to contain_file(file).with_ensure('absent') }
    end

    refuses({ node: 'db1', run_on: ['dmz1'], confirm: true } => 'needs a second machine')
  end

  context 'when on a client agent' do
    let(:pre_condition) { "class { 'discovery': retry_join => ['server1'] }" }

    with_params(node: 'db1') do
      it { is_expected.to contain_file(file).with_ensure('absent') }
    end

    with_params(node: 'db1', run_on: ['dmz1']) do
      it { expect(content(file)).to eq json(external_services: [{ id: 'db', name: 'db', node: 'db1', run_on: ['dmz1'] }]) }
    end
  end
end
