# frozen_string_literal: true

require 'spec_helper'

describe 'discovery' do
  file = definition_file('service_web')
  let(:params) { { retry_join: 'a.example.lan', announce: 'at_once' } }

  def self.with_code(code, &examples)
    context "with #{code.lines.first.strip}" do
      let(:post_condition) { code }

      class_exec(&examples)
    end
  end

  def messages
    resources('Discovery_warning').map { |warning| warning[:message] }
  end

  with_code(<<~PUPPET) do
    @discovery::check { 'b': ttl => 2, service_id => 'web' }
    discovery::check { 'a': ttl => 1, service_id => 'web' }
    discovery::check { 'gone': ensure => absent, service_id => 'web' }
    discovery::check { 'disk': ttl => 3 }
    discovery::service { 'web': checks => [{ ttl => 4 }] }
    Discovery::Check <| |>
  PUPPET
    it 'writes the checks of a service into its file' do
      checks = [{ id: 'a', name: 'a', service_id: 'web', ttl: '1s' }, { id: 'b', name: 'b', service_id: 'web', ttl: '2s' }]
      expect(content(file)).to eq json(service: { id: 'web', name: 'web', checks: [{ ttl: '4s' }] }, checks: checks)
      %w[a b gone].each { |id| is_expected.to contain_file(definition_file("check_#{id}")).with_ensure('absent').without_content }
      is_expected.to contain_file(definition_file('check_disk')).with_ensure('file')
      expect(catalogue.warnings).to be_empty
    end
  end

  with_code("discovery::check { 'a': script => Sensitive('s3cr3t'), interval => 1, service_id => 'web' } discovery::service { 'web': }") do
    let(:params) { { definition_mode: '0644' } }

    include_examples 'a file with a secret', file
  end

  external = "discovery::external_service { default: node => 'x', run_on => ['a'];"
  {
    "discovery::service { 'blue': service_name => 'web' } discovery::check { 'c': ttl => 1, service_id => 'web' }" =>
      "Discovery::Check['c'] has service_id => 'web', but no discovery::service has that id, so 'blue' would be in DNS without",
    "discovery::service { 'site': id => 'a', service_name => 'web' } discovery::check { 'c': ttl => 1, service_id => 'site' }" => "so 'a'",
    "discovery::service { 'web': } discovery::check { 'c': ttl => 1, service_id => 'Web' }" => "so 'web'",
    "discovery::service { ['a', 'b']: checks => [{ id => 'port', ttl => 1 }] }" =>
      "Discovery::Service['a'] and Discovery::Service['b'] both use the check id 'port'",
    "discovery::service { 'a': checks => [{ id => 'port', ttl => 1 }, { id => 'port', ttl => 2 }] }" => 'has two checks with the check id',
    "discovery::service { 'a': checks => [{ ttl => 1 }] } discovery::check { 'service:a': ttl => 1 }" => "the check id 'service:a'",
    "discovery::service { 'a': checks => [{ ttl => 1 }], service_config_hash => { checks => [] } }" => 'list all in one place',
    "#{external} 'db': } discovery::check { 'c': ttl => 1, service_id => 'db' }" => "move it into the parameter 'checks'",
    "#{external} ['a', 'b']: service_name => 'db' }" => "External_service['b'] both use the external id 'x/db'",
    "#{external} ['a', 'b']: checks => [{ id => 'c', tcp => 'x:1', interval => 1 }] }" => "both use the check id 'c'",
    "discovery::check { ['a', 'b']: id => 'c', ttl => 1 }" => "Discovery::Check['a'] and Discovery::Check['b'] both use the check id 'c'"
  }.each do |code, part|
    with_code(code) { it { is_expected.to compile.and_raise_error(containing(part)) } }
  end

  describe 'a check of a service that Puppet does not declare' do
    check = "discovery::check { 'c': ttl => 1, service_id => 'app' }"

    with_code("#{check} discovery::service { 'db': checks => [{ ttl => 1 }] }") do
      it 'has its own file, and no warning' do
        is_expected.to contain_file(definition_file('check_c')).with_ensure('file')
        expect(messages).to be_empty
      end
    end

    ["'db':", "'apps': checks => [{ ttl => 1 }]"].each do |service|
      with_code("#{check} discovery::service { #{service} }") do
        it('names the likely service') { expect(messages).to match [containing("service_id => 'app'", "meant for #{service[/'\w+'/]}")] }
      end
    end
  end

  with_code("discovery::service { 'web': meta => { php => 8.2 }, checks => [{ args => ['/bin/check', 0.5], interval => 1.5 }] }") do
    it('writes fractions as they are typed') { expect(content(file)).to include('"8.2"', '"0.5"', '"1.5s"') }
  end

  with_params(config_hash: { recusors: ['192.0.2.1'] }) do
    it 'puts its warnings into the catalog' do
      expect(messages).to match [containing("'recusors'"), containing('is given no server', 'discovery::servers')]
      expect(catalogue.warnings).to eq messages
    end
  end

  [{ server: true }, { config_hash: { start_join: ['a'] } }, { install_method: 'none' }].each do |params|
    with_params(params) { it('needs no retry_join') { expect(messages).to be_empty } }
  end
end
