# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Deferred_secret' do
  it { is_expected.to allow_value(code("Deferred('f', [])")) }
  it { is_expected.to allow_value(sensitive(code("Deferred('f', [])"))) }

  it { is_expected.not_to allow_value('x') }
  it { is_expected.not_to allow_value(sensitive('x')) }
end
