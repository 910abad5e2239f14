# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Whole_number' do
  it { is_expected.to allow_value(0) }
  it { is_expected.to allow_value(3) }
  it { is_expected.to allow_value('3') }

  it { is_expected.not_to allow_value(-1) }
  it { is_expected.not_to allow_value('-1') }
  it { is_expected.not_to allow_value(1.5) }
  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('three') }
  it { is_expected.not_to allow_value('03') }
end
