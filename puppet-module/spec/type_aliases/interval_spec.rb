# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Interval' do
  it { is_expected.to allow_value(1) }
  it { is_expected.to allow_value(0.5) }
  it { is_expected.to allow_value('60') }
  it { is_expected.to allow_value('1m30s') }
  it { is_expected.to allow_value('0.5s') }
  it { is_expected.to allow_value('0m1s') }

  it { is_expected.not_to allow_value(0) }
  it { is_expected.not_to allow_value(0.0) }
  it { is_expected.not_to allow_value('0') }
  it { is_expected.not_to allow_value('0s') }
  it { is_expected.not_to allow_value('0m0s') }
  it { is_expected.not_to allow_value(-1) }
  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('x') }
end
