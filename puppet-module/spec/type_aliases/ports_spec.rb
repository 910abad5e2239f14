# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Ports' do
  it { is_expected.to allow_value({}) }
  it { is_expected.to allow_value({ 'http' => 8500, 'dns' => '8600', 'https' => -1 }) }

  it { is_expected.not_to allow_value({ 'x' => 1 }) }
  it { is_expected.not_to allow_value({ 'dns' => 99_999 }) }
end
