# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Container' do
  it { is_expected.to allow_value('db-1') }
  it { is_expected.to allow_value('f972c95ebf0e') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('-x') }
  it { is_expected.not_to allow_value('../db') }
end
