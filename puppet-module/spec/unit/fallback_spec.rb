# frozen_string_literal: true

require 'spec_helper'
require 'tmpdir'
require_relative '../../lib/puppet_x/discovery/fallback'

describe 'the attempts of a refused configuration' do
  let(:directory) { Dir.mktmpdir }
  let(:path) { "#{directory}/agent.json" }

  before do
    lookups = instance_double(PuppetX::Discovery::Fallback::Lookups, working: [], servers: '')
    allow(PuppetX::Discovery::Fallback::Lookups).to receive(:new).and_return(lookups)
    restart('first', 'confirmed')
  end

  after { FileUtils.rm_rf(directory) }

  # Leaves the files as an agent does after its trial.
  def restart(content, status)
    File.write(path, content)
    state = { 'Status' => status, 'Cause' => 'no leader', 'Since' => (File.mtime(path).to_f * 1000).ceil }
    File.write("#{directory}/configuration-state.json", JSON.generate(state))
  end

  # Returns whether the run has restarted the agent.
  def apply(content, status)
    catalog = Puppet::Resource::Catalog.new
    catalog.add_resource(Puppet::Type.type(:file).new(path: path, content: content))
    resource = Struct.new(:name, :directories, :domains, :enabled, :catalog).new(path, [directory], [], true, catalog)
    fallback = PuppetX::Discovery::Fallback.new(resource)
    restarts = fallback.retry? || File.read(path) != content
    fallback.around { restart(content, status) if restarts }
    restarts
  end

  def attempts(content)
    Array.new(5) { apply(content, 'refused') }.count(true)
  end

  it 'gives a new one a single attempt' do
    expect(attempts('second')).to eq 1
  end

  it 'gives the revert of a confirmed one three attempts' do
    apply('second', 'confirmed')
    expect(attempts('first')).to eq 3
  end

  it 'stops when the revert is confirmed' do
    apply('second', 'confirmed')
    expect(%w[refused confirmed confirmed].map { |status| apply('first', status) }).to eq [true, true, false]
  end

  it 'restarts an agent that fell back just before its file was replaced' do
    apply('second', 'refused')
    apply('third', 'refused')
    File.write("#{directory}/configuration-state.json", JSON.generate('Status' => 'refused', 'Since' => 1))
    expect(attempts('third')).to eq 1
  end

  it 'does not take the return of a refused one for a revert' do
    apply('second', 'refused')
    apply('first', 'confirmed')
    expect(attempts('second')).to eq 1
  end
end
