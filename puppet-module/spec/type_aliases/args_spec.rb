# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Args' do
  it { is_expected.to allow_value(['/bin/true']) }
  it { is_expected.to allow_value(['check', '-w', 5, 0.5, '']) }
  it { is_expected.to allow_value(['check', sensitive('s3cr3t')]) }

  it { is_expected.not_to allow_value([]) }
  it { is_expected.not_to allow_value(['']) }
  it { is_expected.not_to allow_value([' ']) }
  it { is_expected.not_to allow_value('/bin/true') }
  it { is_expected.not_to allow_value([1]) }
  it { is_expected.not_to allow_value(['check', ['nested']]) }
  it { is_expected.not_to allow_value(['check', true]) }
end
