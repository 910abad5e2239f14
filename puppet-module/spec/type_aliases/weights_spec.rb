# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Weights' do
  it { is_expected.to allow_value({}) }
  it { is_expected.to allow_value({ 'passing' => 10, 'warning' => 0 }) }

  it { is_expected.not_to allow_value({ 'passing' => 0 }) }
  it { is_expected.not_to allow_value({ 'passing' => 65_536 }) }
  it { is_expected.not_to allow_value({ 'critical' => 1 }) }
  it { is_expected.not_to allow_value(10) }
end
