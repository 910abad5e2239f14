# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::service' do
  file = definition_file('service_x')
  let(:title) { 'x' }

  with_params(tags: [], checks: []) do
    it('writes only the name and the id') { expect(content(file)).to eq json(service: { announce: 'after_run', id: 'x', name: 'x' }) }
    it('skips no resource without the report processor') { expect(titles('Schedule')).not_to include(/disc/) }
  end

  with_params(service_name: 'web', port: '8080', address: '192.0.2.7', tags: %w[b a], meta: { release: 42, canary: true },
              enable_tag_override: true, weights: { passing: 10, warning: 1 },
              tagged_addresses: { wan: { address: '198.51.100.7', port: '443' } },
              checks: [{ id: 'web-up', http: 'http://localhost:8080/', interval: 5 }, { name: 'heartbeat', ttl: '1m' }]) do
    it 'writes all parameters' do
      expect(content(file)).to eq json(
        service: { address: '192.0.2.7', announce: 'after_run', enable_tag_override: true, id: 'x', name: 'web', port: 8080,
                   checks: [{ http: 'http://localhost:8080/', id: 'web-up', interval: '5s' }, { name: 'heartbeat', ttl: '1m' }],
                   meta: { canary: 'true', release: '42' }, tagged_addresses: { wan: { address: '198.51.100.7', port: 443 } },
                   tags: %w[b a], weights: { passing: 10, warning: 1 } }
      )
    end
  end

  # Hiera returns undef for missing values.
  with_params(meta: { release: 42, colour: :undef }, service_config_hash: { address: :undef }, checks: [{ ttl: 10, notes: :undef }],
              announce: 'at_once') do
    it 'leaves out undef at every depth' do
      expect(content(file)).to eq json(service: { checks: [{ ttl: '10s' }], id: 'x', meta: { release: '42' }, name: 'x' })
    end
  end

  with_params(port: 1, tags: ['a'], service_config_hash: { port: 2, check: { ttl: 10 }, weights: {} }) do
    it 'prefers service_config_hash to the parameters' do
      expect(content(file))
        .to eq json(service: { announce: 'after_run', checks: [{ ttl: '10s' }], id: 'x', name: 'x', port: 2, tags: ['a'], weights: {} })
    end
  end

  with_params(contact: ['web@example.lan', 'chat']) do
    it('names its contacts') { expect(JSON.parse(content(file))['service']).to include('contact' => ['web@example.lan', 'chat']) }
  end

  describe 'announce' do
    [{ announce: 'at_once' }, { service_config_hash: { announce: 'at_once' } }].each do |params|
      with_params(params) { it('is answered at once') { expect(content(file)).not_to include('announce') } }
    end

    context 'when the class has at_once' do
      let(:pre_condition) { "class { 'discovery': announce => 'at_once' }" }

      with_params({}) { it('follows the class') { expect(content(file)).not_to include('announce') } }
      with_params(announce: 'after_run') { it('overrides the class') { expect(content(file)).to include('"announce": "after_run"') } }
    end
  end

  describe 'the name of the file' do
    with_params(id: 'a/b') do
      let(:post_condition) do
        <<~PUPPET
          discovery::service { 'two': id => 'a_b' }
          discovery::service { 'three': service_config_hash => { 'id' => 'c' } }
          discovery::service { 'four': ensure => absent, service_config_hash => { 'id' => 'd' } }
        PUPPET
      end

      %w[a%2Fb a_b c d].each { |name| it { is_expected.to contain_file(definition_file("service_#{name}")) } }
    end

    context 'with a check of the same id' do
      let(:post_condition) { "discovery::check { 'x': ttl => 10 }" }

      it { expect(titles('File')).to include(file, definition_file('check_x')) }
    end

    context 'with a service of the same id' do
      let(:post_condition) { "discovery::service { 'b': id => 'x' }" }

      it { is_expected.to compile.and_raise_error(containing("Service['x'] and Discovery::Service['b'] both use the service id 'x'")) }
    end
  end

  with_params(service_config_hash: sensitive('meta' => { 'key' => 's3cr3t' })) do
    it { is_expected.to hide_file(file) }

    it 'has the secret only in sensitive parameters' do
      catalogue.resources.each do |resource|
        shown = resource.to_hash.reject { |name, _| resource.sensitive_parameters.include?(name) }
        expect(shown.to_s).not_to include('s3cr3t')
      end
    end
  end

  refuses(
    { port: 99_999 } => "parameter 'port' expects a Discovery::Port",
    { tags: 'a' } => "parameter 'tags' expects an Array value, got String",
    { meta: { 'a b' => 'c' } } => "parameter 'meta' key of entry 'a b' expects",
    { checks: [{ tcp: 'a' }] } => "parameter 'checks' index 0 entry 'tcp' expects",
    { checks: [{ headers: {} }] } => "parameter 'checks' index 0 unrecognized key 'headers'",
    { checks: [{ ttl: 1 }, { tcp: 'a:1' }] } =>
      "discovery: check 2 of Discovery::Service['x'] has tcp and no interval: set the time between two runs",
    { checks: [{ grpc: 'a:1' }] } => "discovery: check 1 of Discovery::Service['x'] has grpc and no interval: set the",
    { service_config_hash: { connect: {} } } =>
      "discovery: Discovery::Service['x'] has connect, which configures a service mesh, and the agent does not support one: remove connect",
    { service_config_hash: { prot: 1 } } => "parameter 'service_config_hash'",
    { address: '0.0.0.0' } => "parameter 'address' expects",
    { id: ' x' } => "parameter 'id' expects",
    { ensure: 'latest' } => "parameter 'ensure' expects",
    { contact: ['a b'] } => "'contact'"
  )
end
