# frozen_string_literal: true

require_relative 'support/host'

RSpec.describe 'install-template' do
  include_context 'a host with the helper'

  # The consumer accepts only the pool that its own configuration names.
  let(:keys) { { validate: shell('cmp main "$1"', '%'), reload: reload } }
  let(:installer) { helper.installer }

  before do
    write('main', 'old')
    declare('pool', 'old', **keys)
    round
  end

  after do
    render('pool', read('catalog').to_s)
    installer.close
  end

  def ask(line)
    installer.puts(line)
    installer.gets(chomp: true)
  end

  def compare(text, fallback: nil)
    write('catalog', text) if text
    ask(JSON.generate(path: target('pool'), declaration: read(declaration('pool')), fallback: fallback))
  end

  def conclude
    installer.close_write
    installer.gets(chomp: true)
  end

  it 'changes nothing before it is asked to' do
    expect([compare('new'), conclude, content('pool')]).to eq ['differs', nil, 'old']
  end

  it 'finds that a file is current' do
    expect(compare('old')).to eq 'current'
  end

  it 'says why the catalog gives no content' do
    expect(compare(nil)).to start_with 'unknown no leader'
  end

  it 'offers the fallback in that case' do
    expect(compare(nil, fallback: 'empty')).to eq 'fallback'
  end

  context 'with a content that needs another configuration' do
    before do
      compare('new')
      raise 'not installed' unless ask('install') == 'provisional'
    end

    it 'keeps the helper away from the consumer, but not from others' do
      declare('sibling', reload: reload)
      declare('other', reload: reload('other'))
      round
      expect([content('pool'), content('sibling'), reloads]).to eq ['new', nil, %w[reload other]]
      expect(status('sibling')).to start_with 'paused'
    end

    it 'keeps the content once that is written, and has the helper reload it' do
      write('main', 'new')
      expect(conclude).to eq 'kept'
      UNIXServer.open(path('wakeups')) do |socket|
        render('pool', 'new')
        installer.close
        socket.accept_nonblock.close
      end
      round
      expect([content('pool'), reloads]).to eq ['new', %w[reload reload]]
    end

    it 'puts the old content back otherwise, without the output of the validation' do
      expect(conclude).to eq 'failed the old content stays, because validate_cmd has failed with status 1'
      expect([content('pool'), files]).to eq ['old', ['pool']]
    end

    it 'does so, too, when Puppet is stopped with all its processes' do
      Process.kill(:TERM, installer.pid)
      installer.close
      expect(content('pool')).to eq 'old'
    end
  end
end
