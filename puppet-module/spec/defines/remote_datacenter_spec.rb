# frozen_string_literal: true

require 'spec_helper'

describe 'discovery::remote_datacenter' do
  file = definition_file('datacenter_paris')
  authority = '/etc/discovery/puppet.d/datacenter_paris.pem'
  let(:title) { 'paris' }

  include_context 'on a server'

  with_params(servers: 'a.paris', dial: false, ca: '-----BEGIN CERTIFICATE-----') do
    it { expect(content(file)).to eq json(datacenters: [{ name: 'paris', servers: ['a.paris'], dial: false, ca_file: authority }]) }
    it { expect(content(authority)).to eq '-----BEGIN CERTIFICATE-----' }
    it { is_expected.to contain_file(file).without_notify }
  end

  refuses({ servers: [] } => 'has no servers', { servers: 'a', ca: '/paris.pem' } => "has no certificate in 'ca'")

  context 'with a dot in the title' do
    let(:title) { 'paris.fr' }

    refuses({ servers: 'a' } => 'has an invalid name')
  end
end
