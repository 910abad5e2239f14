# frozen_string_literal: true

require 'spec_helper'

describe 'Discovery::Package_repository' do
  it do
    is_expected.to allow_value({ 'url' => 'https://example.lan:8443/a~b/',
                                 'key' => "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nbWFu\n-----END PGP PUBLIC KEY BLOCK-----\n" })
  end
  it do
    is_expected.to allow_value({ 'url' => 'file:///srv/a%20b',
                                 'key' => "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nbWFu\n-----END PGP PUBLIC KEY BLOCK-----" })
  end

  it { is_expected.not_to allow_value({ 'url' => 'https://example.lan' }) }
  it { is_expected.not_to allow_value({ 'url' => 'https://example.lan', 'key' => 'https://example.lan/discovery.asc' }) }
  it do
    is_expected.not_to allow_value({ 'url' => "https://a\nTrusted: yes",
                                     'key' => "-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nbWFu\n-----END PGP PUBLIC KEY BLOCK-----" })
  end
  it { is_expected.not_to allow_value('https://example.lan') }
end
