# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Datacenter' do
  it { is_expected.to allow_value('dc1') }
  it { is_expected.to allow_value('home') }
  it { is_expected.to allow_value('eu-west_1') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('a.b') }
  it { is_expected.not_to allow_value('a b') }
  it { is_expected.not_to allow_value('ü') }
end
