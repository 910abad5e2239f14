# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Package_version' do
  it { is_expected.to allow_value('installed') }
  it { is_expected.to allow_value('latest') }
  it { is_expected.to allow_value('0.1.0') }
  it { is_expected.to allow_value('1:2.0~rc1+b2-3') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('absent') }
  it { is_expected.not_to allow_value('purged') }
  it { is_expected.not_to allow_value('v1') }
  it { is_expected.not_to allow_value('1.0 ') }
  it { is_expected.not_to allow_value('>= 1.0') }
  it { is_expected.not_to allow_value(1) }
end
