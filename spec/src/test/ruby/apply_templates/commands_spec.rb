# frozen_string_literal: true

require_relative 'support/host'

RSpec.describe 'apply-templates, when it runs commands' do
  include_context 'a host with the helper'

  describe 'validate_cmd with %' do
    before { write('out/pool', 'old') }

    it 'gets the new file with its mode, while the old one is still in place' do
      declare('pool', mode: '0640', validate: shell('{ cat "$1" out/pool; stat -c %a "$1"; } >seen', '%'))
      round
      expect([read('seen'), content('pool')]).to eq %W[newold640\n new]
    end

    it 'gets a file with the suffix of the real one' do
      declare('pool.json', validate: shell('printf %s "$1" >seen', '%'))
      round
      expect(read('seen')).to end_with '.json'
    end

    it 'keeps a rejected content out, and causes no reload' do
      declare('pool', 'bad', validate: ['grep', '-q', 'good', '%'], reload: reload)
      round
      expect([content('pool'), files, reloads]).to eq ['old', ['pool'], []]
      expect(status('pool')).to eq "#{Digest::SHA256.hexdigest('bad')}\nvalidate_cmd has failed with status 1: \n"
      render('pool', 'good')
      round
      expect([content('pool'), problem('pool'), reloads]).to eq ['good', '', ['reload']]
    end

    it 'has its output in the status and not in the log, because it may quote a secret' do
      declare('pool', 's3cr3t', validate: shell('cat "$1" >&2; exit 3', '%'))
      round
      expect(problem('pool')).to eq 'validate_cmd has failed with status 3: s3cr3t'
      expect(log).to eq "#{target('pool')}: validate_cmd has failed with status 3\n"
    end

    it 'has only the last 1,000 bytes of its output reported, as valid text' do
      declare('pool', "#{'a' * 2000}#{'b' * 999}\xFF", validate: shell('cat "$1"; false', '%'))
      round
      expect(problem('pool')).to eq "validate_cmd has failed with status 1: #{'b' * 999}\uFFFD"
    end
  end

  describe 'validate_cmd without %' do
    if system('unshare', '--mount', 'true', err: File::NULL)
      it 'sees the new content at the path, while other processes see the old one' do
        write('out/pool', 'old')
        declare('pool', validate: shell("cat out/pool /proc/#{Process.pid}/root#{target('pool')} >seen"))
        round
        expect([read('seen'), content('pool')]).to eq %w[newold new]
      end

      it 'sees a file that does not exist yet' do
        declare('pool', validate: ['grep', '-q', 'new', target('pool')])
        round
        expect(content('pool')).to eq 'new'
      end

      it 'accepts files that are valid only together' do
        %w[a b].each { |name| declare(name, validate: shell('grep new out/a && grep new out/b'), reload: reload) }
        round
        expect([files, problem('a'), problem('b'), reloads]).to eq [%w[a b], '', '', ['reload']]
      end

      it 'keeps only the bad one of two files out' do
        %w[good bad].each { |name| declare(name, name, validate: shell('! grep bad out/*')) }
        round
        expect(files).to eq ['good']
      end
    else
      it 'fails without the right to create a mount namespace' do
        declare('pool', validate: ['true'])
        round
        expect(problem('pool')).to start_with 'validate_cmd has failed with status 1: unshare'
      end
    end

    it 'leaves the old file, or none, if it rejects the content' do
      write('out/present', 'old')
      %w[present absent].each { |name| declare(name, validate: ['false']) }
      round
      expect([files, content('present')]).to eq [['present'], 'old']
      expect(problem('absent')).to start_with 'validate_cmd has failed'
    end
  end

  describe 'reload' do
    it 'runs once for all files with the same command, after all are written' do
      %w[a c].each { |name| declare(name, name, reload: shell('cat out/a out/b out/c >>reloads; echo >>reloads')) }
      declare('b', 'b', reload: reload('other'))
      round
      expect(reloads).to eq %w[abc other]
    end

    it 'runs only after a change of its own file' do
      %w[a b].each { |name| declare(name, reload: reload(name)) }
      2.times { round }
      render('b', 'newer')
      round
      expect(reloads).to eq %w[a b b]
    end

    it 'gets its words without a shell' do
      declare('pool', reload: shell('printf "<%s>" "$@" >seen', '$HOME; *', '', '%'))
      round
      expect(read('seen')).to eq '<$HOME; *><><%>'
    end

    it 'is reported for each of its files, and repeated until it succeeds' do
      %w[a b].each { |name| declare(name, reload: shell('echo try >>reloads; test -e repaired')) }
      2.times { round }
      expect([content('a'), problem('a'), problem('b')]).to eq ['new', *['reload has failed with status 1: '] * 2]
      write('repaired', '')
      2.times { round }
      expect([reloads.size, problem('a'), problem('b')]).to eq [3, '', '']
    end

    it 'is still due after the helper was killed between the write and its end' do
      parent = '$(cut -d" " -f4 /proc/$PPID/stat)'
      declare('pool', reload: shell("if test -e killed; then echo again >>reloads; else touch killed; kill -KILL #{parent}; fi"))
      round
      expect([helper.running?, content('pool'), status('pool')]).to eq [false, 'new', nil]
      round
      expect([reloads, problem('pool')]).to eq [['again'], '']
    end

    it 'holds up only its own files while it hangs' do
      helper.reload_wait = 0
      File.mkfifo(path('stop'))
      declare('slow', reload: shell('cat stop; exit 3'))
      declare('other')
      round
      %w[slow other].each { |name| render(name, 'newer') }
      round
      expect([content('slow'), content('other')]).to eq %w[new newer]
      write('stop', '')
      helper.own_round
      expect(problem('slow')).to start_with 'reload has failed with status 3'
    end

    it 'follows a slow validation, which holds up no other file' do
      helper.reload_wait = 0
      File.mkfifo(path('stop'))
      File.mkfifo(path('reloaded'))
      declare('slow', validate: shell('cat stop', '%'), reload: shell('cat out/slow >reloaded'))
      declare('other')
      round
      render('other', 'newer')
      round
      expect([content('slow'), content('other')]).to eq [nil, 'newer']
      write('stop', '')
      helper.own_round
      expect(File.read(path('reloaded'))).to eq 'new'
    end

    it 'does not wait for a daemon that it starts' do
      File.mkfifo(path('stop'))
      declare('pool', reload: shell('{ timeout 100 cat stop & }'))
      round
      write('stop', '')
      expect(problem('pool')).to eq ''
    end

    { 'does not exist' => [['no-such-program'], /\Areload has failed with status 127: .*no-such-program/],
      'is killed' => [['sh', '-c', 'kill -KILL $$'], /\Areload has failed with status 137/],
      'has a NUL' => [["a\0b"], /\Areload cannot be started: .*null byte/] }.each do |fault, (words, reason)|
      it "is reported if its command #{fault}" do
        declare('pool', reload: words)
        round
        expect(problem('pool')).to match(reason)
      end
    end
  end
end
