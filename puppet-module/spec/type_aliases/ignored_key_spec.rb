# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Ignored_key' do
  it { is_expected.to allow_value('telemetry') }

  it { is_expected.not_to allow_value('retry_join') }
  it { is_expected.not_to allow_value('') }
end
