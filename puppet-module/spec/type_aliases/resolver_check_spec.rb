# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Resolver_check' do
  it { is_expected.to allow_value({}) }
  it { is_expected.to allow_value({ 'domain' => 'consul', 'file' => '/etc/dnsmasq.d/discovery.conf', 'unit' => 'dnsmasq' }) }

  it { is_expected.not_to allow_value({ 'file' => 'discovery.conf' }) }
  it { is_expected.not_to allow_value({ 'sha256' => 'abc' }) }
end
