# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Log_level' do
  it { is_expected.to allow_value('info') }
  it { is_expected.to allow_value('WARN') }
  it { is_expected.to allow_value('err') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('loud') }
  it { is_expected.not_to allow_value(3) }
end
