# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Id' do
  it { is_expected.to allow_value('web') }
  it { is_expected.to allow_value('a/b c') }
  it { is_expected.to allow_value('ünïcode') }
  it { is_expected.to allow_value('x.y_z-1') }
  it { is_expected.to allow_value('%') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value(' a') }
  it { is_expected.not_to allow_value('a ') }
  it { is_expected.not_to allow_value("a\tb") }
  it { is_expected.not_to allow_value("a\n") }
  it { is_expected.not_to allow_value(1) }
end
