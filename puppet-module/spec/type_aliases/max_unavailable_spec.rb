# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Max_unavailable' do
  it { is_expected.to allow_value(1) }
  it { is_expected.to allow_value(999_999) }
  it { is_expected.to allow_value('1%') }
  it { is_expected.to allow_value('100%') }

  it { is_expected.not_to allow_value(0) }
  it { is_expected.not_to allow_value(1_000_000) }
  it { is_expected.not_to allow_value('0%') }
  it { is_expected.not_to allow_value('101%') }
  it { is_expected.not_to allow_value("25%\n") }
end
