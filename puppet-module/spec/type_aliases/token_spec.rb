# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Token' do
  it { is_expected.to allow_value('s3cr3t') }
  it { is_expected.to allow_value(sensitive('s3cr3t')) }

  it { is_expected.not_to allow_value(7) }
end
