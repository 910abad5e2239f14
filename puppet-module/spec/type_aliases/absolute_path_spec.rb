# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Absolute_path' do
  it { is_expected.to allow_value('/') }
  it { is_expected.to allow_value('/var/lib/discovery') }
  it { is_expected.to allow_value('/with blank/ünd mehr') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('var') }
  it { is_expected.not_to allow_value('./var') }
  it { is_expected.not_to allow_value("/a\nb") }
  it { is_expected.not_to allow_value('C:\discovery') }
end
