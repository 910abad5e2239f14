# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Tls_stage' do
  it { is_expected.to allow_value('certificates_only') }
  it { is_expected.to allow_value('outgoing') }
  it { is_expected.to allow_value('required') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('puppet') }
end
