# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Rolling' do
  it { is_expected.to allow_value({}) }
  it { is_expected.to allow_value({ 'wait' => '1h30m', 'grace' => '500ms', 'timeout' => '90s', 'without_leader' => true }) }

  it { is_expected.not_to allow_value({ 'wait' => '1 day' }) }
  it { is_expected.not_to allow_value({ 'without_leader' => 'yes' }) }
  it { is_expected.not_to allow_value({ 'graze' => '10s' }) }
end
