# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Port' do
  it { is_expected.to allow_value(0) }
  it { is_expected.to allow_value(1) }
  it { is_expected.to allow_value(65_535) }
  it { is_expected.to allow_value('0') }
  it { is_expected.to allow_value('8140') }
  it { is_expected.to allow_value('65535') }

  it { is_expected.not_to allow_value(-1) }
  it { is_expected.not_to allow_value(65_536) }
  it { is_expected.not_to allow_value('65536') }
  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('08140') }
  it { is_expected.not_to allow_value('http') }
  it { is_expected.not_to allow_value(1.5) }
end
