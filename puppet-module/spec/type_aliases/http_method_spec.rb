# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Http_method' do
  it { is_expected.to allow_value('GET') }
  it { is_expected.to allow_value('post') }
  it { is_expected.to allow_value('PROPFIND') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('G T') }
  it { is_expected.not_to allow_value(1) }
end
