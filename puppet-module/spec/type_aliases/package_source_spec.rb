# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Package_source' do
  it { is_expected.to allow_value('puppet:///modules/profile/discovery_0.1.0_amd64.deb') }
  it { is_expected.to allow_value('https://example.lan/pool/discovery_0.1.0_amd64.deb') }
  it { is_expected.to allow_value('HTTP://a_b.example.lan/d.deb?mirror=1|2') }
  it { is_expected.to allow_value('file:///srv/with%20blank.deb') }
  it { is_expected.to allow_value('/srv/with blank/discovery_0.1.0_amd64.deb') }

  it { is_expected.not_to allow_value('') }
  it { is_expected.not_to allow_value('discovery.deb') }
  it { is_expected.not_to allow_value('/srv/') }
  it { is_expected.not_to allow_value('ftp://example.lan/d.deb') }
  it { is_expected.not_to allow_value('http:///d.deb') }
  it { is_expected.not_to allow_value('https://example.lan/a b.deb') }
  it { is_expected.not_to allow_value("/srv/d.deb\n") }
  it { is_expected.not_to allow_value('puppet://') }
end
