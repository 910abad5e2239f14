# frozen_string_literal: true

require_relative 'support/host'

RSpec.describe 'apply-templates, when a declaration is gone' do
  include_context 'a host with the helper'

  before do
    declare('pool', reload: reload)
    round
    File.delete(path('reloads'))
  end

  it 'removes the file, reloads, keeps no record of it, and ends' do
    withdraw('pool')
    round
    expect([files, reloads, log]).to eq [[], ['reload'], "#{target('pool')} is removed. \n"]
    expect(Dir.glob("**/#{id('pool')}*", base: path('state'))).to be_empty
    expect(helper).not_to be_running
  end

  it 'keeps a copy of what a file had before its template' do
    File.write(target('taken'), 'precious')
    declare('taken')
    round
    withdraw('taken')
    round
    expect(Dir[path('state/replaced/taken.*')].map { |copy| File.read(copy) }).to eq ['precious']
  end

  it 'removes the file if the declaration is valid without it, and goes on for the others' do
    declare('other')
    write(declaration('pool'), '{}')
    round
    expect([files, helper.running?]).to eq [['other'], true]
  end

  it 'removes the file although the helper did not run in between' do
    helper.kill
    withdraw('pool')
    round
    expect(files).to be_empty
  end

  it 'removes the last good content of a file that is stuck' do
    declare('pool', 'bad', validate: ['false', '%'])
    round
    withdraw('pool')
    round
    expect(files).to be_empty
  end

  it 'removes a file that only a status of version 0.3.0 confirms' do
    File.delete(path("state/plans/#{id('pool')}.written"))
    withdraw('pool')
    round
    expect(files).to be_empty
  end

  it 'reloads again for a file that the same round writes' do
    withdraw('pool')
    declare('other', reload: reload)
    round
    expect(reloads).to eq %w[reload reload]
  end

  it 'logs a failed reload without its output' do
    declare('pool', reload: shell('echo s3cr3t; false'))
    round
    withdraw('pool')
    round
    expect(log).to eq "#{target('pool')} is removed. reload has failed with status 1\n"
  end

  it 'holds up no other file while its reload hangs' do
    declare('pool', reload: shell('test ! -e stop || cat stop; exit 3'))
    round
    helper.kill
    helper.reload_wait = 0
    File.mkfifo(path('stop'))
    withdraw('pool')
    declare('other')
    round
    expect(files).to eq ['other']
    write('stop', '')
    helper.own_round
    expect(log).to end_with "#{target('pool')} is removed. reload has failed with status 3\n"
  end

  it 'does not reload for a file that is gone already' do
    File.delete(target('pool'))
    withdraw('pool')
    round
    expect([reloads, log]).to eq [[], '']
  end

  it 'keeps a file that somebody else has written' do
    write('out/pool', 'theirs')
    withdraw('pool')
    round
    expect([content('pool'), reloads]).to eq ['theirs', []]
    expect(log).to start_with "#{target('pool')} is not removed: its content is not from the template"
  end

  it 'keeps a file that it has never written' do
    write('out/initial', 'new')
    declare('initial', nil)
    round
    withdraw('initial')
    round
    expect(content('initial')).to eq 'new'
  end

  it 'keeps a symbolic link to the same content' do
    File.rename(target('pool'), path('moved'))
    File.symlink(path('moved'), target('pool'))
    withdraw('pool')
    round
    expect(content('pool')).to eq 'new'
  end

  it 'keeps a file that a resource of Puppet takes over, and removes its marker' do
    write('.pool.json.succeeded', '')
    withdraw('pool')
    round
    expect([content('pool'), read('.pool.json.succeeded'), reloads]).to eq ['new', nil, []]
    expect(log).to include 'stays, because a file resource of Puppet replaces the template'
  end

  it 'keeps the file if the declaration has moved to another file' do
    File.rename(path(declaration('pool')), path('conf.d/moved.json'))
    round
    expect([content('pool'), reloads]).to eq ['new', []]
  end

  it 'keeps the file if an editor writes the declaration again a moment later' do
    withdraw('pool')
    round { declare('pool', reload: reload) }
    expect([content('pool'), reloads, log]).to eq ['new', [], '']
  end

  {
    'is empty' => -> { write(declaration('pool'), '') },
    'is cut off' => -> { write(declaration('pool'), '{"templ') },
    'is a broken link' => -> { withdraw('pool') && File.symlink(path('nothing'), path(declaration('pool'))) },
    'is a directory' => -> { withdraw('pool') && Dir.mkdir(path(declaration('pool'))) },
    'has lost its directory' => -> { File.rename(path('puppet.d'), path('puppet.old')) },
    'has moved into a refused file' => -> { write('conf.d/all.json', "#{read(declaration('pool'))}}") && withdraw('pool') }
  }.each do |state, damage|
    it "follows the last good declaration while it #{state}" do
      instance_exec(&damage)
      render('pool', 'newer')
      round
      expect([content('pool'), reloads]).to eq ['newer', ['reload']]
    end
  end

  it 'removes the file once a refused declaration is deleted' do
    write(declaration('pool'), '')
    round
    withdraw('pool')
    round
    expect(files).to be_empty
  end
end
