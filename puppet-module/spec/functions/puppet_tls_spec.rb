# frozen_string_literal: true

require 'spec_helper'

# Without stages, agents with TLS and agents without it could not connect to each other.
describe 'discovery::puppet_tls' do
  {
    'certificates_only' => { 'verify_incoming' => false, 'verify_outgoing' => false },
    'outgoing' => { 'verify_incoming' => false, 'verify_server_hostname' => true },
    'required' => { 'verify_server_hostname' => true }
  }.each do |stage, keys|
    it "returns the keys of the stage #{stage}" do
      config = subject.execute('/t', 'a.x', { 'server_certnames' => 'b.x' }, stage)
      expect(config['tls']).to include('internal_rpc' => keys, 'defaults' => include('verify_incoming' => true))
      expect(config['server_certnames'].nil?).to be(stage == 'certificates_only')
    end
  end
end
