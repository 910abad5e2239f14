# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Quotable_path' do
  it { is_expected.to allow_value('/etc/discovery') }
  it { is_expected.to allow_value('/with blank/ünd mehr') }
  it { is_expected.to allow_value('/a*b;c') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('etc') }
  it { is_expected.not_to allow_value("/it's") }
  it { is_expected.not_to allow_value('/a"b') }
  it { is_expected.not_to allow_value('/a\\b') }
  it { is_expected.not_to allow_value('/a%b') }
  it { is_expected.not_to allow_value('/a$b') }
  it { is_expected.not_to allow_value('/a`b') }
  it { is_expected.not_to allow_value("/a\nb") }
end
