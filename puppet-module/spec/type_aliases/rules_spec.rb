# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Rules' do
  it { is_expected.to allow_value({ 'operator' => 'read', 'key_prefix' => { '' => { 'policy' => 'list' } } }) }

  it { is_expected.not_to allow_value({ 'keys' => { 'a' => { 'policy' => 'read' } } }) }
  it { is_expected.not_to allow_value({ 'key' => { 'a' => { 'policy' => 'all' } } }) }
end
