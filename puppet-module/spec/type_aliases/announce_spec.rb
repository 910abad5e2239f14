# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Announce' do
  it { is_expected.to allow_value('after_run') }
  it { is_expected.to allow_value('at_once') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('now') }
  it { is_expected.not_to allow_value(true) }
  it { is_expected.not_to allow_value(:undef) }
end
