# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::detect_resolver' do
  it 'needs a choice between two resolvers' do
    is_expected.to run.with_params({ 'active' => %w[bind dnsmasq] }).and_raise_error(/choose one with the parameter 'resolver'/)
  end
end
