# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Zone' do
  it { is_expected.to allow_value('discovery') }
  it { is_expected.to allow_value('10.in-addr.arpa') }

  it { is_expected.not_to allow_value('discovery.') }
  it { is_expected.not_to allow_value('a"; b') }
  it { is_expected.not_to allow_value("a\nb") }
  it { is_expected.not_to allow_value('') }
end
