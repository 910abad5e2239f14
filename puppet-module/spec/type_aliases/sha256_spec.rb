# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Sha256' do
  it { is_expected.to allow_value('0000000000000000000000000000000000000000000000000000000000000000') }
  it { is_expected.to allow_value('aFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaFaF') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('000000000000000000000000000000000000000000000000000000000000000') }
  it { is_expected.not_to allow_value('gggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggg') }
  it { is_expected.not_to allow_value('{sha256}0000000000000000000000000000000000000000000000000000000000000000') }
end
