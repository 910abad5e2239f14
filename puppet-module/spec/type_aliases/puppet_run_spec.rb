# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Puppet_run' do
  it { is_expected.to allow_value({}) }
  it { is_expected.to allow_value({ 'max_age' => '1h' }) }
  it { is_expected.to allow_value({ 'max_age' => 3600, 'state_dir' => '/run/discovery/puppet' }) }

  it { is_expected.not_to allow_value({ 'max_age' => 0 }) }
  it { is_expected.not_to allow_value({ 'max_age' => 'soon' }) }
  it { is_expected.not_to allow_value({ 'state_dir' => 'run' }) }
  it { is_expected.not_to allow_value({ 'age' => '1h' }) }
  it { is_expected.not_to allow_value(true) }
end
