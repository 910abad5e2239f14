# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Check_definition' do
  it { is_expected.to allow_value({ 'ttl' => 10, 'notes' => :undef }) }
  it { is_expected.to allow_value({ 'args' => sensitive(%w[check s3cr3t]), 'interval' => 10 }) }
  it { is_expected.to allow_value({ 'tcp' => 'localhost:1', 'interval' => 10 }) }
  it { is_expected.to allow_value({ 'ttl' => '30s', 'status' => 'passing', 'notes' => '' }) }
  it { is_expected.to allow_value({ 'http' => sensitive('http://user:pw@localhost/'), 'interval' => '1m' }) }
  it { is_expected.to allow_value({ 'grpc' => 'localhost:1' }) }
  it { is_expected.to allow_value({ 'http' => 'http://localhost/', 'expect_status' => [200] }) }
  it { is_expected.to allow_value({}) }

  it { is_expected.not_to allow_value({ 'grpc' => 'localhost' }) }
  it { is_expected.not_to allow_value({ 'expect_status' => [99] }) }
  it { is_expected.not_to allow_value({ 'tcp' => 'localhost' }) }
  it { is_expected.not_to allow_value({ 'headers' => {} }) }
  it { is_expected.not_to allow_value({ 'Interval' => '10s' }) }
  it { is_expected.not_to allow_value({ 'status' => 'unknown' }) }
  it { is_expected.not_to allow_value({ 'tls_skip_verify' => 'yes' }) }
end
