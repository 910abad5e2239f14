# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Tcp_target' do
  it { is_expected.to allow_value('localhost:8140') }
  it { is_expected.to allow_value('192.0.2.7:1') }
  it { is_expected.to allow_value('[::1]:8140') }
  it { is_expected.to allow_value('[fe80::1%eth0]:8140') }
  it { is_expected.to allow_value('web.example.lan:65535') }
  it { is_expected.to allow_value(':8140') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('localhost') }
  it { is_expected.not_to allow_value('localhost:') }
  it { is_expected.not_to allow_value('localhost:0') }
  it { is_expected.not_to allow_value('localhost:65536') }
  it { is_expected.not_to allow_value('localhost:http') }
  it { is_expected.not_to allow_value('::1:8140') }
  it { is_expected.not_to allow_value('http://localhost:80') }
  it { is_expected.not_to allow_value('a b:80') }
  it { is_expected.not_to allow_value("localhost:80\n") }
end
