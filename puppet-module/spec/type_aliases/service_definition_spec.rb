# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Service_definition' do
  it { is_expected.to allow_value({}) }
  it { is_expected.to allow_value({ 'id' => 'a', 'port' => '8140', 'check' => { 'ttl' => 10 } }) }
  it { is_expected.to allow_value({ 'tags' => ['a', 'b c'], 'meta' => { 'a' => 1 }, 'connect' => {} }) }

  it { is_expected.not_to allow_value({ 'Port' => 1 }) }
  it { is_expected.not_to allow_value({ 'port' => 99_999 }) }
  it { is_expected.not_to allow_value({ 'tags' => 'a' }) }
  it { is_expected.not_to allow_value({ 'tags' => [''] }) }
  it { is_expected.not_to allow_value({ 'checks' => { 'ttl' => 10 } }) }
  it { is_expected.not_to allow_value({ 'enableTagOverride' => true }) }
end
