# frozen_string_literal: true

# Situations that the generated cases of GuardTest do not reach, on the same machine with real Puppet runs.

require_relative 'guarded_machine'

RSpec.describe 'the guard of rolling changes' do
  include_context 'with a guarded machine'

  it 'starts the program after a boot without an agent, and holds what was held' do
    run(1, no_turn, instance)
    run(2, no_turn, instance)
    File.delete(machine.path('run/app'))
    File.write(machine.path('down'), '')
    run(2, turn, instance)
    expect(versions).to eq %w[1 1]
  end

  it 'fails no resource that needs the source or the provider which a held change brings' do
    tool = machine.path('done/tool')
    Puppet::Type.type(:setting).provide(:tool, parent: :recorded) { confine exists: tool }
    code = <<~PUPPET
      file { '#{tool}': ensure => directory, notify => Service['app'] }
      -> file { '#{machine.path('www/copy')}': source => '#{tool}', recurse => true } -> setting { 'a': value => 1, provider => tool }
    PUPPET
    run(1, no_turn, instance)
    expect(run(1, no_turn, instance, code)).to eq %w[started refused]
    expect(run(1, turn, instance, code).grep(/\Aerror|Setting\[/)).to eq ['sync Setting[a]']
  ensure
    Puppet::Type.type(:setting).unprovide(:tool)
  end

  it 'starts neither a new nor a stopped program before the turn that configures it' do
    worker = ->(state) { "class app::worker { service { 'worker': ensure => #{state}, provider => recorded } } include app::worker" }
    run(1, no_turn, instance)
    2.times { expect(run(2, no_turn, instance, worker.call('running'))).to eq %w[started refused] }
    run(1, turn, instance, worker.call('stopped'))
    2.times { expect(run(2, no_turn, instance, worker.call('running'))).to eq %w[started refused] }
  end

  it 'starts a crashed program with its old command while the new one is held' do
    worker = ->(version) { <<~PUPPET }
      class app::worker {
        file { '#{machine.path("done/start#{version}")}': mode => '0755', content => "#!/bin/sh\necho #{version} >#{machine.path('run/worker')}" }
        -> service { 'worker':
          ensure => running, provider => base, start => '#{machine.path("done/start#{version}")}',
          status => '/usr/bin/test -e #{machine.path('run/worker')}',
        }
      }
      include app::worker
    PUPPET
    run(1, no_turn, instance, worker.call(1))
    File.delete(machine.path('run/worker'))
    expect(run(1, no_turn, instance, worker.call(2)).grep(/\Aerror/)).to be_empty
    expect(machine.read('run/worker')).to eq "1\n"
  end

  it 'forgets the command of a service once it is known to be secret' do
    service = ->(tags) { "service { 'db': ensure => running, provider => base, status => '/bin/true made-up', tag => [#{tags}] }" }
    stored = -> { Dir[machine.path('state/discovery_guard.*')].map { |file| File.read(file) }.join }
    run(1, turn, instance, service.call(''))
    expect(stored.call).to include('made-up')
    run(1, turn, instance, service.call('discovery_secret_command'))
    expect(stored.call).not_to include('made-up')
  end

  it 'keeps a file that a held link names by a relative path' do
    release = ->(name) { <<~PUPPET }
      class releases {
        file { '#{machine.path('www')}': ensure => directory, recurse => true, purge => true }
        file { '#{machine.path("www/#{name}")}': content => '' }
      }
      class app::link { file { '#{machine.path('done/current')}': ensure => link, target => '../www/#{name}' } }
      include releases, app::link
    PUPPET
    run(1, no_turn, instance, release.call('1.4.0'))
    run(1, no_turn, instance, release.call('1.5.0'))
    expect(Dir.children(machine.path('www'))).to eq ['1.4.0']
  end

  it 'stores as much during a turn for many resources as for few' do
    sizes = [1, 200].map do |count|
      paths = Array.new(count) { |number| machine.path("www/#{number}") }
      pages = ->(text) { "file { #{paths}: content => #{text}, notify => Service['app'] }" }
      run(1, turn, instance, pages.call('a'))
      run(1, turn, instance, pages.call('b'), signal: :KILL, after: count + 5)
      machine.read('state/discovery_guard.json').size
    end
    expect(sizes.last).to be < 2 * sizes.first
  end

  it 'withdraws the request of a run that was interrupted while it waited, once' do
    run(1, no_turn, instance)
    run(2, %w[interrupt], instance)
    expect(Array.new(2) { run(1, no_turn, instance) }).to eq [%w[started withdraw], []]
  end

  it 'does not call a run complete that was interrupted while its turn was proved' do
    run(1, no_turn, instance)
    expect { run(2, turn + %w[interrupt], instance) }.to change { machine.read('completed') }.from('true').to('false')
    expect(versions).to eq %w[2 2]
  end

  context 'while the agent is down' do
    def agent(version)
      <<~PUPPET
        class discovery::daemon {
          file { '#{machine.path('done/agent.json')}': content => '#{version}', require => Class['app'] }
          ~> service { 'discovery': ensure => running, provider => recorded }
        }
        include discovery::daemon
      PUPPET
    end

    before do
      run(1, no_turn, instance, agent(1))
      machine.write('down', '')
    end

    it 'holds the change of a running program, and fails the run' do
      expect(run(2, turn, instance).grep(/\Aerror/)).to match [/Discovery_rolling_restart\[web\]: the agent does not answer/]
      expect(versions).to eq %w[1 1]
    end

    it 'repairs the agent, although that depends on a held change and the whole run is guarded' do
      File.delete(machine.path('run/discovery'))
      run(2, turn, instance(whole_run: true), agent(2))
      expect([machine.read('done/agent.json'), File.exist?(machine.path('run/discovery'))]).to eq ['2', true]
      expect(versions).to eq %w[1 1]
    end

    it 'repairs a program that does not run' do
      File.delete(machine.path('run/app'))
      expect(run(2, turn, instance).grep(/\Aerror/)).to be_empty
      expect(versions).to eq %w[2 2]
    end

    it 'repairs a program whose turn has failed' do
      File.delete(machine.path('down'))
      expect(run(2, turn, instance, tags: 'configuration')).to include(/"Outcome":"failed"/)
      machine.write('down', '')
      expect(run(3, turn, instance).grep(/\Aerror/)).to be_empty
      expect(versions).to eq %w[3 3]
    end
  end

  context 'when a guarded resource fails without a change' do
    def page(attribute)
      "class app::page { file { '#{machine.path('www/page')}': #{attribute} } } include app::page"
    end

    let(:good) { page("content => 'a'") }
    let(:bad) { page("source => '#{machine.path('missing')}'") }

    before { run(1, no_turn, instance, good) }

    it 'takes no turn' do
      expect(run(1, turn, instance, bad)).to all(start_with('error'))
    end

    it 'fails the turn of another change, until a run succeeds' do
      expect(run(2, turn, instance, bad)).to include(/"Outcome":"failed".*page\] has failed.*"Unchanged":false/)
      expect(run(2, turn, instance, good)).to include(/"Outcome":"succeeded"/)
      expect(run(2, turn, instance, good)).to be_empty
    end

    it 'tells the agent that a failed command has changed nothing' do
      fetch = "class app::code { exec { '/bin/false': notify => Service['app'] } } include app::code"
      2.times { expect(run(1, turn, instance, fetch)).to include(/"Outcome":"failed".*"Unchanged":true/) }
      expect(run(1, turn, instance)).not_to include 'restart app'
    end
  end

  context 'with a template' do
    # Takes the place of install-template, which has its own spec. The pool must be the one that `etc/app` names.
    before do
      machine.write('installer', <<~RUBY)
        Dir.chdir(__dir__)
        $stdout.sync = true
        pool = $stdin.gets[/secret-(\\d)/, 1]
        File.write('journal', "rendered\\n", mode: 'a')
        puts 'differs'
        puts 'provisional' if $stdin.gets
        $stdin.read
        puts File.read('etc/app') == pool ? 'kept' : 'failed the old content stays'
      RUBY
      run(1, no_turn, instance, template(1))
    end

    def template(pool)
      <<~PUPPET
        class app::pool {
          discovery_template_content { '#{machine.path('www/pool')}':
            declaration => Sensitive('secret-#{pool}'), installer => ['#{machine.path('installer')}'],
            before => File['#{machine.path('etc/app')}'], notify => Service['app'],
          }
        }
        include app::pool
      PUPPET
    end

    it 'validates a renamed pool after the configuration, and then starts no process' do
      expect(run(2, turn, instance, template(2))).to include('rendered', /"Outcome":"succeeded"/)
      expect(versions).to eq %w[2 2]
      expect(run(2, turn, instance, template(2))).to be_empty
      expect(machine.files('state').inspect).not_to include 'secret-'
    end

    it 'fails the turn and does not restart the program if the content is undone, until it is repaired' do
      2.times { expect(run(2, turn, instance, template(3))).to include(/the old content stays/, /"Outcome":"failed"/) }
      expect(versions).to eq %w[2 1]
      expect(run(2, turn, instance, template(2))).to include(/"Outcome":"succeeded"/)
      expect(versions).to eq %w[2 2]
    end

    it 'heals when the commit is reverted' do
      run(1, turn, instance, template(3))
      expect(run(1, turn, instance, template(1))).to include(/"Outcome":"succeeded"/)
    end
  end

  %w[0.4.0 0.5.0 0.6.0].each do |version|
    context "with the state of version #{version}" do
      before do
        run(1, no_turn, instance)
        restore_state(version, 'json')
        restore_state(version, 'resources') if version == '0.6.0'
        machine.write('etc/app', 2)
      end

      it 'makes up for the refresh that is due, in a turn' do
        run(2, no_turn, instance)
        expect(versions).to eq %w[2 1]
        run(2, turn, instance)
        expect(versions).to eq %w[2 2]
      end

      it 'knows that no run has completed the last turn' do
        run(2, turn, instance)
        expect(machine.read('arguments')).to include '-without-leader'
      end

      it 'recognizes the instance under another name' do
        run(2, turn, instance('www'))
        expect(machine.read('arguments')).to include '-service=web'
      end
    end
  end

  context 'with a schedule' do
    let(:never) { "schedule { 'window': period => never }" }

    before { run(1, no_turn, instance) }

    it 'holds a change without asking for a turn while the service cannot be refreshed, and makes up for it' do
      expect(run(2, turn, instance, never, service: "schedule => 'window'")).to be_empty
      expect(versions).to eq %w[1 1]
      run(2, turn, instance, "schedule { 'window': }", service: "schedule => 'window'")
      expect(versions).to eq %w[2 2]
    end

    it 'does not wait for the schedule of a subscriber that is not guarded' do
      subscriber = "exec { '/bin/true': refreshonly => true, schedule => 'window', subscribe => File['#{machine.path('etc/app')}'] }"
      run(2, turn, instance, never, "class other { #{subscriber} } include other")
      expect(versions).to eq %w[2 2]
    end
  end

  context 'when an instance replaces another' do
    def definitions
      Dir.children(machine.path('puppet.d'))
    end

    before { run(1, no_turn, instance) }

    { 'manages the same resource' => { declared_in: 'profile::www' },
      'is new in the same class' => { manages: '' } }.each do |relation, parameters|
      it "needs the turn of its predecessor if it #{relation}" do
        run(2, no_turn, instance('www', **parameters))
        expect([versions, definitions]).to eq [%w[1 1], ['service_web.json']]
        expect(machine.read('arguments').split).to include('-service=web', '-service=www')
        expect(run(2, turn, instance('www', **parameters))).to include(/"Outcome":"succeeded".*"Services":\["www"\]/)
        expect([versions, definitions]).to eq [%w[2 2], ['service_www.json']]
      end
    end

    it 'is no replacement if it has nothing in common with the other' do
      expect(run(2, turn, instance('www', declared_in: 'profile::www', manages: ''))).to include(/"Lost":\["web"\]/)
      expect([versions, definitions]).to eq [%w[2 2], ['service_www.json']]
    end

    it 'needs no turn if the other has no definition any more' do
      File.delete(machine.path('puppet.d/service_web.json'))
      expect(run(2, no_turn, instance('www'))).not_to include 'started'
      expect(versions).to eq %w[2 2]
    end
  end
end
