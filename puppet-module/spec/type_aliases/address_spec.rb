# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Address' do
  it { is_expected.to allow_value('192.0.2.7') }
  it { is_expected.to allow_value('2001:db8::7') }
  it { is_expected.to allow_value('[2001:db8::7]') }
  it { is_expected.to allow_value('web.example.lan') }
  it { is_expected.to allow_value('::1') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('a b') }
  it { is_expected.not_to allow_value('a/b') }
  it { is_expected.not_to allow_value("a\n") }
  it { is_expected.not_to allow_value('0.0.0.0') }
  it { is_expected.not_to allow_value('::') }
  it { is_expected.not_to allow_value('[::]') }
end
