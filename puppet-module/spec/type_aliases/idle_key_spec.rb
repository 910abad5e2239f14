# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Idle_key' do
  it { is_expected.to allow_value('telemetry') }

  it { is_expected.not_to allow_value('retry_join') }
end
