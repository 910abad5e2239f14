# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Access' do
  it { is_expected.to allow_value({ 'mode' => 'enforcing', 'trusted_addresses' => ['192.0.2.0/24'], 'max_stale' => 60 }) }

  it { is_expected.not_to allow_value({ 'mode' => 'closed' }) }
  it { is_expected.not_to allow_value({ 'trusted_user' => ['deploy'] }) }
end
