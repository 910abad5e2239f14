# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Snapshots' do
  it { is_expected.to allow_value({}) }
  it { is_expected.to allow_value({ 'every' => '6h', 'keep' => 28, 'directory' => '/var/backups/discovery' }) }
  it { is_expected.to allow_value({ 'every' => 0 }) }

  it { is_expected.not_to allow_value({ 'keep' => 0 }) }
  it { is_expected.not_to allow_value({ 'directory' => 'backups' }) }
  it { is_expected.not_to allow_value({ 'interval' => '6h' }) }
end
