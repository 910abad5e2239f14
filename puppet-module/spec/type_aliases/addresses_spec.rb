# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Addresses' do
  it { is_expected.to allow_value({}) }
  it { is_expected.to allow_value({ 'http' => '127.0.0.1', 'dns' => '0.0.0.0 ::1' }) }
  it { is_expected.to allow_value({ 'http' => 'unix:///run/discovery.sock' }) }

  it { is_expected.not_to allow_value({ 'htttp' => '127.0.0.1' }) }
  it { is_expected.not_to allow_value({ 'http' => 1 }) }
  it { is_expected.not_to allow_value({ 'http' => '' }) }
end
