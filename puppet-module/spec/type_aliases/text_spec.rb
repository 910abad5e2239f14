# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Text' do
  it { is_expected.to allow_value('') }
  it { is_expected.to allow_value('x') }
  it { is_expected.to allow_value("a\nb") }
  it { is_expected.to allow_value(sensitive('x')) }

  it { is_expected.not_to allow_value(1) }
  it { is_expected.not_to allow_value(sensitive(1)) }
  it { is_expected.not_to allow_value([]) }
end
