# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Names' do
  it { is_expected.to allow_value('*.example.lan') }
  it { is_expected.to allow_value(['role::web', 'db']) }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value(['']) }
end
