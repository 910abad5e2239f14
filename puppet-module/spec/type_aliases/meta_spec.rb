# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Meta' do
  it { is_expected.to allow_value({}) }
  it { is_expected.to allow_value({ 'release' => 42, 'canary' => true, 'note' => '', 'A-b_9' => 'x' }) }
  it { is_expected.to allow_value({ 'a' => :undef }) }

  it { is_expected.not_to allow_value({ '' => 'x' }) }
  it { is_expected.not_to allow_value({ 'a.b' => 'x' }) }
  it { is_expected.not_to allow_value({ 'a' => ['x'] }) }
  it { is_expected.not_to allow_value({ 'consul-x' => 'x' }) }
end
