# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Tagged_addresses' do
  it { is_expected.to allow_value({}) }
  it { is_expected.to allow_value({ 'wan' => { 'address' => '192.0.2.7', 'port' => '443' } }) }
  it { is_expected.to allow_value({ 'lan' => { 'address' => 'a' } }) }

  it { is_expected.not_to allow_value({ 'wan' => '192.0.2.7' }) }
  it { is_expected.not_to allow_value({ 'wan' => { 'port' => 1 } }) }
  it { is_expected.not_to allow_value({ '' => { 'address' => 'a' } }) }
end
