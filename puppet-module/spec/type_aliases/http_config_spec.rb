# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Http_config' do
  it { is_expected.to allow_value({}) }
  it { is_expected.to allow_value({ 'block_endpoints' => ['/v1/kv'], 'allow_write_http_from' => ['127.0.0.0/8', '::1/128'] }) }
  it { is_expected.to allow_value({ 'response_headers' => { 'X-Frame-Options' => 'DENY' } }) }

  it { is_expected.not_to allow_value({ 'block_endpoint' => ['/v1/kv'] }) }
  it { is_expected.not_to allow_value({ 'block_endpoints' => ['v1/kv'] }) }
  it { is_expected.not_to allow_value({ 'allow_write_http_from' => ['localhost'] }) }
end
