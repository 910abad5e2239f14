# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::service' do
  let(:title) { 'web' }
  let(:post_condition) { "service { 'nginx': }" }

  with_params(manages: code("Service['nginx']"), max_unavailable: '25%', rolling: { wait: '1m', without_leader: true }) do
    it { expect(content(definition_file('service_web'))).to include('"max_unavailable": "25%"') }

    it 'has the service restart in turns' do
      expect(subject).to contain_discovery_rolling_restart('web Service[nginx]')
        .with(service_id: 'web', definition: definition_file('service_web'))
        .with_options(['-wait=1m', '-without-leader', '-http-addr=127.0.0.1:8500']).that_notifies('Service[nginx]')
    end
  end

  it 'leaves other services alone by default' do
    expect(titles('Discovery_rolling_restart')).to be_empty
  end
end
