# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Secret_url' do
  it { is_expected.to allow_value('http://localhost/') }
  it { is_expected.to allow_value(sensitive('https://a:b@example.lan')) }
  it { is_expected.to allow_value(code("Deferred('f', [])")) }

  it { is_expected.not_to allow_value('localhost') }
  it { is_expected.not_to allow_value(sensitive('localhost')) }
end
