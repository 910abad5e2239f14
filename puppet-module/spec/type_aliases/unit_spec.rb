# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Unit' do
  it { is_expected.to allow_value('nginx') }
  it { is_expected.to allow_value('backup@home-1.timer') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('-H') }
  it { is_expected.not_to allow_value('a b') }
end
