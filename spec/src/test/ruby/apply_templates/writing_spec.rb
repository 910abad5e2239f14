# frozen_string_literal: true

require 'etc'
require_relative 'support/host'

RSpec.describe 'apply-templates, when it writes a file' do
  include_context 'a host with the helper'

  def mode(name)
    File.stat(name).mode & 0o7777
  end

  it 'writes the rendered bytes, and confirms their digest to the agent' do
    bytes = "grün\0\xFF\r\n".b
    declare('pool', bytes)
    round
    expect(File.binread(target('pool'))).to eq bytes
    expect(status('pool')).to eq "#{Digest::SHA256.hexdigest(bytes)}\n\n"
    expect([files, log]).to eq [['pool'], '']
  end

  it 'writes an empty content' do
    write('out/pool', 'old')
    declare('pool', '')
    round
    expect(content('pool')).to eq ''
  end

  it 'writes and reports nothing before the agent has rendered' do
    write('out/pool', 'initial')
    declare('pool', nil)
    round
    expect([content('pool'), status('pool')]).to eq ['initial', nil]
  end

  it 'replaces the file as a whole, so that a reader and a hard link keep the old content' do
    write('out/pool', 'old')
    File.link(target('pool'), path('link'))
    declare('pool')
    round
    expect([content('pool'), read('link')]).to eq %w[new old]
  end

  it 'leaves a current file alone' do
    declare('pool')
    round
    File.link(target('pool'), path('link'))
    round
    expect(File).to be_identical(target('pool'), path('link'))
  end

  it 'undoes a change by hand of content or mode' do
    %w[edited opened].each { |name| declare(name, mode: '0600') }
    round
    write('out/edited', 'own')
    File.chmod(0o666, target('opened'))
    round
    expect([content('edited'), mode(target('opened'))]).to eq ['new', 0o600]
  end

  it 'sets the mode whatever the umask, and takes owner and group by name' do
    declare('pool', mode: '664', owner: Etc.getpwuid.name, group: Etc.getgrgid.name)
    round
    expect(File.stat(target('pool'))).to have_attributes(mode: 0o100664, uid: Process.uid, gid: Process.gid)
  end

  it 'lets only the group of the agent read a status, and nobody the plans' do
    declare('pool')
    round
    expect([mode(path("state/#{id('pool')}.status")), mode(path('state/plans'))]).to eq [0o640, 0o700]
  end

  it 'does not write through a link that has the name of its temporary file' do
    write('victim', 'theirs')
    File.symlink(path('victim'), target(".discovery-#{id('pool')}"))
    declare('pool')
    round
    expect([read('victim'), content('pool'), files]).to eq ['theirs', 'new', ['pool']]
  end

  context 'with other users', if: Process.uid.zero? do
    it 'gives the file to its owner, also after a change by hand' do
      declare('pool', owner: '4711', group: '4712')
      round
      File.chown(0, 0, target('pool'))
      round
      expect(File.stat(target('pool'))).to have_attributes(uid: 4711, gid: 4712)
    end

    it 'reads only contents that belong to the agent, and gives the status to its group' do
      %w[own foreign].each { |name| declare(name) }
      File.chown(4711, 4712, path('rendered'), rendered('own'))
      round
      expect(files).to eq ['own']
      expect(problem('foreign')).to eq 'the rendered content cannot be read: Permission denied'
      expect(File.stat(path("state/#{id('own')}.status"))).to have_attributes(uid: 0, gid: 4712)
    end
  end

  describe 'refusals' do
    # Each refusal concerns only its own template, whose declaration comes first.
    def expect_refusal(name, reason)
      declare('valid')
      round
      expect(problem(name)).to match(reason)
      expect(log).to eq "#{target(name)}: #{problem(name)}\n"
      expect(content('valid')).to eq 'new'
      expect(files.grep(/\A\./)).to be_empty
    end

    it 'refuses a missing directory' do
      declare('none/pool')
      expect_refusal('none/pool', /the directory #{path('out/none')} does not exist; create it/)
    end

    it 'refuses a file that is a symbolic link' do
      write('victim', 'theirs')
      File.symlink(path('victim'), target('pool'))
      declare('pool')
      expect_refusal('pool', /has a symbolic link; write the real path/)
      expect([read('victim'), File.symlink?(target('pool'))]).to eq ['theirs', true]
    end

    it 'refuses a directory that is a symbolic link' do
      File.symlink(path('conf.d'), target('linked'))
      declare('linked/pool')
      expect_refusal('linked/pool', /has a symbolic link/)
      expect(Dir).to be_empty(path('conf.d'))
    end

    it 'refuses a directory in place of the file' do
      Dir.mkdir(target('pool'))
      declare('pool')
      expect_refusal('pool', /\AIs a directory/)
    end

    %i[owner group].each do |key|
      it "refuses an unknown #{key}" do
        write('out/pool', 'old')
        declare('pool', key => 'no-such-name')
        expect_refusal('pool', /no-such-name; create it, or correct owner and group/)
        expect(content('pool')).to eq 'old'
      end
    end

    it 'refuses an owner that is too large a number' do
      declare('pool', owner: '9' * 20)
      expect_refusal('pool', /too big/)
    end

    it 'refuses a content that is a symbolic link, which could reveal any file' do
      write('secret', 's3cr3t')
      File.symlink(path('secret'), rendered('pool'))
      declare('pool', nil)
      expect_refusal('pool', /the rendered content cannot be read: Too many levels of symbolic links/)
      expect(content('pool')).to be_nil
    end

    it 'refuses a content that is a pipe, without waiting for it' do
      File.mkfifo(rendered('pool'))
      declare('pool', nil)
      expect_refusal('pool', /the rendered content cannot be read: Permission denied/)
    end

    it 'refuses a content of more than 16 MiB' do
      declare('pool')
      File.truncate(rendered('pool'), (16 << 20) + 1)
      expect_refusal('pool', /the rendered content cannot be read: File too large/)
    end

    it 'refuses a file that a resource of Puppet takes over' do
      write('out/pool', 'theirs')
      write('.pool.json.succeeded', '')
      declare('pool')
      expect_refusal('pool', /a file resource of Puppet replaces the template/)
      expect(content('pool')).to eq 'theirs'
    end

    it 'logs a lasting problem once, and confirms the file when the problem is gone' do
      declare('later/pool')
      2.times { round }
      Dir.mkdir(target('later'))
      round
      expect([log.lines.size, problem('later/pool'), content('later/pool')]).to eq [1, '', 'new']
    end
  end
end
