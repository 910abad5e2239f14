# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Audit' do
  it { is_expected.to allow_value({ 'enabled' => true, 'path' => '/var/log/discovery/audit.jsonl', 'rotate_max_files' => 3 }) }

  it { is_expected.not_to allow_value({ 'path' => 'audit.jsonl' }) }
end
