# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::service' do
  let(:title) { 'web' }
  let(:post_condition) { "service { 'nginx': }" }

  with_params(manages: code("Service['nginx']"), max_unavailable: '25%', rolling: { wait: '1m', without_leader: true }) do
    it { expect(content(definition_file('service_web'))).to include('"max_unavailable": "25%"') }

    it 'guards the service' do
      expect(subject).to contain_discovery_rolling_restart('web')
        .with(service_id: 'web', definition: definition_file('service_web'))
        .with_options(['-wait=1m', '-without-leader', '-http-addr=127.0.0.1:8500'])
      expect(subject).to contain_discovery_rolling_scope('web').with_manages(['Service[nginx]'])
    end
  end

  { "'/bin/true'" => false, "Sensitive('/bin/true')" => true, "Deferred('join', [['/bin/true']])" => true }.each do |command, secret|
    with_params(manages: code("Service['nginx']")) do
      let(:post_condition) { "service { 'nginx': status => #{command} }" }

      it "tells the guard whether #{command} is secret" do
        expect(catalogue.resource('Service', 'nginx').tagged?('discovery_secret_command')).to be secret
      end
    end
  end

  with_params(manages: ["Service['nginx']", 'Class[::discovery]', 'File[/etc/discovery/puppet.d]']) do
    it 'takes the strings of Hiera, and orders nothing' do
      expect(subject).to compile.with_all_deps
      expect(resources('Discovery_rolling_scope').map { |scope| [scope[:manages].map(&:to_s), scope[:before]] })
        .to eq [[%w[Service[nginx] Class[Discovery] File[/etc/discovery/puppet.d]], nil]]
    end
  end

  refuses({ { manages: code("Service['gone']") } => 'Service[gone]', { manages: ['Class[gone]'] } => 'Class[Gone]' })

  with_params(rolling: { whole_run: true, min_healthy: '2m' }) do
    it 'guards the run without a managed resource' do
      expect(subject).to contain_discovery_rolling_restart('web').with_options(['-min-healthy=2m', '-http-addr=127.0.0.1:8500'])
      expect(subject).to contain_discovery_rolling_scope('web').with_whole_run(true)
    end
  end

  with_params(manages: code("Service['nginx']"), rolling: { validate: %w[sshd -t], restart_first: true, primary_only: true }) do
    it 'gives the command no option that an older agent would refuse' do
      expect(subject).to contain_discovery_rolling_restart('web').with_options(['-http-addr=127.0.0.1:8500'])
      expect(subject).to contain_discovery_rolling_scope('web').with(validate_command: %w[sshd -t], restart_first: true)
      expect(content(definition_file('service_web'))).to include('"primary_only": "true"')
    end
  end

  context 'with an agent that listens only on a Unix socket' do
    let(:pre_condition) { "class { 'discovery': addresses => { 'http' => 'unix:///run/discovery/http.sock' } }" }

    with_params(manages: code("Service['nginx']")) do
      it { is_expected.to contain_discovery_rolling_restart('web').with_options(['-http-addr=unix:///run/discovery/http.sock']) }
    end
  end

  it 'leaves other services alone by default' do
    expect(titles('Discovery_rolling_restart')).to be_empty
  end
end
