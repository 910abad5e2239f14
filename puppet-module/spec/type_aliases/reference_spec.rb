# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Reference' do
  it { is_expected.to allow_value(code("Service['nginx']")) }
  it { is_expected.to allow_value('Service[nginx]') }
  it { is_expected.to allow_value('Nginx::Resource::Server[a b]') }

  it { is_expected.not_to allow_value('nginx') }
  it { is_expected.not_to allow_value('Service[]') }
end
