# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Crl_url' do
  it { is_expected.to allow_value(false) }
  it { is_expected.to allow_value('https://a/crl') }
  it { is_expected.to allow_value(['https://a/crl', 'https://b/crl']) }

  it { is_expected.not_to allow_value(true) }
  it { is_expected.not_to allow_value([]) }
  it { is_expected.not_to allow_value('a') }
end
