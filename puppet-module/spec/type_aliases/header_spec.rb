# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Header' do
  it { is_expected.to allow_value({}) }
  it { is_expected.to allow_value({ 'Accept' => 'text/plain' }) }
  it { is_expected.to allow_value({ 'X-A' => %w[one two] }) }
  it { is_expected.to allow_value({ 'Authorization' => sensitive('Bearer x') }) }
  it { is_expected.to allow_value({ 'X-A' => ['one', sensitive('two')] }) }

  it { is_expected.not_to allow_value({ '' => 'x' }) }
  it { is_expected.not_to allow_value({ 'a b' => 'x' }) }
  it { is_expected.not_to allow_value({ 'a:' => 'x' }) }
  it { is_expected.not_to allow_value({ 'A' => 1 }) }
  it { is_expected.not_to allow_value({ 'A' => [] }) }
  it { is_expected.not_to allow_value({ 'A' => "x\r\nB: y" }) }
end
