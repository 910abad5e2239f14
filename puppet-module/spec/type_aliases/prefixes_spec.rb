# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Prefixes' do
  it { is_expected.to allow_value('') }
  it { is_expected.to allow_value(['a/', 'b c/']) }

  it { is_expected.not_to allow_value("a\n") }
  it { is_expected.not_to allow_value(true) }
end
