# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Nothing' do
  it { is_expected.to allow_value(:undef) }
  it { is_expected.to allow_value(false) }
  it { is_expected.to allow_value('') }
  it { is_expected.to allow_value([]) }
  it { is_expected.to allow_value({}) }
  it { is_expected.to allow_value({ 'enabled' => false }) }
  it { is_expected.to allow_value([{ 'a' => [''] }]) }

  it { is_expected.not_to allow_value(true) }
  it { is_expected.not_to allow_value(0) }
  it { is_expected.not_to allow_value('x') }
  it { is_expected.not_to allow_value({ 'enabled' => true }) }
  it { is_expected.not_to allow_value([{ 'a' => ['x'] }]) }
end
