# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Mode' do
  it { is_expected.to allow_value('0644') }
  it { is_expected.to allow_value('0750') }
  it { is_expected.to allow_value('4755') }

  it { is_expected.not_to allow_value('644') }
  it { is_expected.not_to allow_value(644) }
  it { is_expected.not_to allow_value('0888') }
  it { is_expected.not_to allow_value('u=rw') }
  it { is_expected.not_to allow_value('') }
end
