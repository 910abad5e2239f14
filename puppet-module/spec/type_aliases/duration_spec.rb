# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Duration' do
  it { is_expected.to allow_value(0) }
  it { is_expected.to allow_value(60) }
  it { is_expected.to allow_value(1.5) }
  it { is_expected.to allow_value('0') }
  it { is_expected.to allow_value('0s') }
  it { is_expected.to allow_value('60') }
  it { is_expected.to allow_value('1.5') }
  it { is_expected.to allow_value('10s') }
  it { is_expected.to allow_value('1m30s') }
  it { is_expected.to allow_value('1h2m3.5s') }
  it { is_expected.to allow_value('500ms') }
  it { is_expected.to allow_value('10µs') }
  it { is_expected.to allow_value('7ns') }

  it { is_expected.not_to allow_value(-1) }
  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('-1s') }
  it { is_expected.not_to allow_value('s') }
  it { is_expected.not_to allow_value('10 s') }
  it { is_expected.not_to allow_value('10d') }
  it { is_expected.not_to allow_value('10S') }
  it { is_expected.not_to allow_value('1m30') }
  it { is_expected.not_to allow_value('1e3') }
  it { is_expected.not_to allow_value('soon') }
  it { is_expected.not_to allow_value('1..5s') }
  it { is_expected.not_to allow_value(400_000_000) }
  it { is_expected.not_to allow_value("10s\n") }
end
