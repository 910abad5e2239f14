# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Host_list' do
  it { is_expected.to allow_value('a') }
  it { is_expected.to allow_value(['a', 'b:8301']) }
  it { is_expected.to allow_value([]) }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value(['']) }
  it { is_expected.not_to allow_value(1) }
  it { is_expected.not_to allow_value({}) }
end
