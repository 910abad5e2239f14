# frozen_string_literal: true

require 'spec_helper'

describe 'the facts of the specs' do
  it 'come from the fixtures, even if Facter is asked' do
    expect(Facter.value('networking.ip')).to eq '192.0.2.21'
    expect(Facter.to_hash).to eq Facts::DEFAULT
  end

  it 'exist for exactly the systems of metadata.json' do
    expect(Facts::HOSTS.keys).to match_array(Facts.supported_hosts)
  end
end
