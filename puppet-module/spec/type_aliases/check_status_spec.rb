# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Check_status' do
  it { is_expected.to allow_value('passing') }
  it { is_expected.to allow_value('warning') }
  it { is_expected.to allow_value('critical') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('Passing') }
  it { is_expected.not_to allow_value('maintenance') }
  it { is_expected.not_to allow_value('ok') }
end
