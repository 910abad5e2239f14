# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Grpc_target' do
  it { is_expected.to allow_value('localhost:50051') }
  it { is_expected.to allow_value('[::1]:50051/my.Service') }

  it { is_expected.not_to allow_value('localhost') }
  it { is_expected.not_to allow_value('localhost/my.Service') }
  it { is_expected.not_to allow_value('localhost:1/my Service') }
end
