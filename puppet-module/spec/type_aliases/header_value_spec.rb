# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Header_value' do
  it { is_expected.to allow_value('') }
  it { is_expected.to allow_value('x y') }
  it { is_expected.to allow_value(sensitive('x')) }

  it { is_expected.not_to allow_value(1) }
  it { is_expected.not_to allow_value("a\nb") }
  it { is_expected.not_to allow_value(sensitive("a\nb")) }
  it { is_expected.not_to allow_value(['a']) }
end
