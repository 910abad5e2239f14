# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Performance' do
  it { is_expected.to allow_value({}) }
  it { is_expected.to allow_value({ 'raft_multiplier' => 1, 'rpc_hold_timeout' => '7s' }) }

  it { is_expected.not_to allow_value({ 'raft_multiplier' => 11 }) }
  it { is_expected.not_to allow_value({ 'raft_multiplier' => 0 }) }
  it { is_expected.not_to allow_value({ 'speed' => 1 }) }
end
