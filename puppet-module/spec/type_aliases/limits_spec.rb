# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Limits' do
  it { is_expected.to allow_value({ 'http_max_conns_per_client' => 8192 }) }
  it { is_expected.to allow_value({ 'rpc_max_conns_per_client' => 0, 'rpc_handshake_timeout' => '5s' }) }

  it { is_expected.not_to allow_value({ 'http_max_conns' => 1 }) }
  it { is_expected.not_to allow_value({ 'http_max_conns_per_client' => 'many' }) }
end
