# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Listen_port' do
  it { is_expected.to allow_value(8500) }
  it { is_expected.to allow_value('8500') }
  it { is_expected.to allow_value(-1) }
  it { is_expected.to allow_value('-1') }
  it { is_expected.to allow_value(0) }

  it { is_expected.not_to allow_value(-2) }
  it { is_expected.not_to allow_value('-2') }
  it { is_expected.not_to allow_value(65_536) }
  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('http') }
end
