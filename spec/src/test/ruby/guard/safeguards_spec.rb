# frozen_string_literal: true

require 'socket'
require_relative 'guarded_machine'

RSpec.describe 'the guard, when a commit would be its own judge' do
  include_context 'with a guarded machine'

  let(:definition) { 'puppet.d/service_web.json' }

  context 'when the declaration is lost' do
    before { run(1, no_turn, instance) }

    it 'keeps the instance and its resources until the turn, and then forgets them' do
      2.times { run(2, no_turn) }
      expect([versions, machine.read(definition)]).to match [%w[1 1], /web/]
      expect(run(2, turn)).to include(/"Services":\[\],"Lost":\["web"\]/)
      expect(run(3, no_turn)).not_to include 'started'
      expect([versions, machine.read(definition)]).to eq [%w[3 3], nil]
    end

    it 'withdraws its request after the revert' do
      run(1, no_turn)
      expect(run(1, no_turn, instance)).to eq %w[started withdraw]
    end

    it 'lets ensure => absent through at once' do
      expect(run(2, no_turn, "file { '#{machine.path(definition)}': ensure => absent }")).not_to include 'started'
      expect([versions, machine.read(definition)]).to eq [%w[2 2], nil]
    end

    it 'guards the commit that removes `manages`, and no later one' do
      plain = "file { '#{machine.path(definition)}': ensure => file }"
      run(2, no_turn, plain)
      expect(versions).to eq %w[1 1]
      expect(run(2, turn, plain)).to include(/"Services":\["web"\],"Lost":\[\]/)
      expect(run(3, no_turn, plain)).not_to include 'started'
    end
  end

  context 'with a program that is reloaded' do
    let(:reload) { { service: "restart => 'kill -HUP'" } }
    let(:validated) { instance(scope: "validate_command => ['/bin/grep', '-v', 'bad', '#{machine.path('etc/app')}']") }

    before { run(1, no_turn, instance) }

    it 'fails the turn until the configuration is valid' do
      2.times { expect(run('bad', turn, validated, **reload)).to include(/"Outcome":"failed".*is not valid/) }
      expect(run(2, turn, validated, **reload)).to include(/"Outcome":"succeeded"/)
      expect(machine.read('warnings')).to be_empty
    end

    it 'validates the commit that loses the command, and no later one' do
      run(1, no_turn, validated)
      run('bad', no_turn, instance, **reload)
      2.times { expect(run('bad', turn, instance, **reload)).to include(/is not valid/) }
      [2, 'bad'].each { |version| expect(run(version, turn, instance, **reload)).to include(/"Outcome":"succeeded"/) }
    end

    it 'warns of a reload that is not validated' do
      run(2, turn, instance, **reload)
      expect(machine.read('warnings')).to include 'The reload of web is not validated'
    end

    it 'treats the service of a managed class as a listed one' do
      expect(run(2, turn, instance(manages: "Class['app']", scope: 'restart_first => true'), **reload)).to include 'stop app'
    end

    it 'restarts on request, unless another machine has proved the change' do
      first = instance(scope: 'restart_first => true')
      journal = run(2, turn, first, **reload)
      expect(journal).to include 'stop app'
      expect(run(1, turn, instance, **reload)).not_to include 'stop app'
      machine.write('meanwhile', "echo 'discovery: proved: #{journal.join[/"Digest":"(\h+)"/, 1]}'")
      expect(run(2, turn, first, **reload)).not_to include 'stop app'
    end
  end

  it 'gives one digest to contents that differ only in the names and addresses of the machine' do
    run(1, no_turn, instance)
    named, numbered, other = [Socket.gethostname, '127.0.0.1', 'other'].map { |text| run(text, turn, instance).join[/"Digest":"\h+"/] }
    expect(named).to eq numbered
    expect(named).not_to eq other
  end

  it 'guards the commit that adds an exemption, and no later one' do
    exempt = ["File <| tag == 'configuration' |> { tag +> 'discovery_unguarded' }", "Service <| |> { tag => 'discovery_unguarded' }"]
    run(1, no_turn, instance)
    run(2, no_turn, instance, *exempt)
    expect(versions).to eq %w[1 1]
    run(2, turn, instance, *exempt)
    run(3, no_turn, instance, *exempt)
    expect(versions).to eq %w[3 3]
  end

  it 'names a file that the failed turn has created and the revert has left' do
    run(1, no_turn, instance)
    machine.write('meanwhile', '"$home/discovery" "$@"; echo unhealthy >&2; exit 1')
    run(1, turn, instance, "file { '#{machine.path('etc/new')}': content => 'bad', notify => Service['app'] }")
    run(1, turn, instance)
    expect(machine.read('warnings')).to include "#{machine.path('etc/new')} was created in the failed turn"
  end

  it 'evaluates the condition of a command after the wait' do
    run(1, no_turn, instance)
    done = machine.path('done/schema')
    machine.write('meanwhile', "mkdir #{done}; echo 'Waiting: web1 restarts'")
    journal = run(2, turn, instance, "exec { '/bin/mkdir #{done}': creates => '#{done}' } ~> Class['app']")
    expect([journal.grep(/error|Exec/), versions]).to eq [[], %w[2 2]]
  end

  it 'evaluates it only once if the turn is free' do
    run(1, no_turn, instance)
    run(1, turn, instance, "exec { '/bin/true': unless => '/bin/sh -c \"echo >>#{machine.path('done/asked')}; false\"' } ~> Class['app']")
    expect(machine.read('done/asked')).to eq "\n"
  end

  it 'does not use up the schedule of a held command' do
    run(1, no_turn, instance)
    daily = "schedule { 'day': period => daily } exec { '/bin/true': schedule => 'day', notify => Service['app'] }"
    run(1, no_turn, instance, daily)
    expect(run(1, turn, instance, daily)).to include 'restart app'
    expect(run(1, turn, instance, daily)).to be_empty
  end

  context 'with a firewall' do
    # As in puppet-firewalld, the purge happens in `generate`, and a property reports it.
    before(:context) do
      GuardedMachine.home
      Puppet::Type.newtype(:firewalld_rule) { newparam(:name) }
      Puppet::Type.newtype(:firewalld_purge) do
        newparam(:name)
        newproperty(:purged) do
          defaultto 'all'
          define_method(:retrieve) { resource.instance_variable_get(:@found) ? 'none' : 'all' }
          define_method(:sync) { nil }
        end
        define_method(:generate) do
          @found = Machine.current.read('done/undeclared')
          FileUtils.rm_f(Machine.current.path('done/undeclared')) unless self[:noop]
          []
        end
      end
    end

    def ports(type, **attributes)
      rule = double(type: type, puppet: double(original_parameters: attributes), purged?: false, rule_file?: false,
                    declaration: attributes.fetch(:todest, ''))
      PuppetX::Discovery::Guard::Firewall.ports(rule)
    end

    it 'reads the ports of a rule, and takes all for what it cannot read' do
      expect(ports(:firewall, dport: [22, '8000:8100'])).to eq [22..22, 8000..8100]
      expect(ports(:firewalld_rich_rule, port: { 'port' => '1-2' })).to eq [1..2]
      expect(ports(:ufw_rule, to_ports_app: '80,443')).to eq [80..80, 443..443]
      expect(ports(:firewall, dport: 8080, todest: '10.0.0.1:80')).to eq [8080..8080, 80..80]
      expect([ports(:firewall, dport: '! 22'), ports(:firewallchain), ports(:ufw_rule, to_ports_app: 'A B')]).to all(eq([0..65_535]))
    end

    it 'holds a purge that a type of firewalld would make before the run, until the turn' do
      machine.write('done/undeclared', '')
      rule = ->(port) { "firewalld_purge { 'all': } class profile::web::rule { firewalld_rule { '#{port}': } } include profile::web::rule" }
      run(1, no_turn, instance, rule.call(80))
      expect(machine.read('done/undeclared')).to be_nil
      machine.write('done/undeclared', '')
      2.times { run(1, no_turn, instance, rule.call(81)) }
      expect(machine.read('done/undeclared')).to eq ''
      run(1, turn, instance, rule.call(81))
      expect(machine.read('done/undeclared')).to be_nil
    end

    it 'holds a file of rules only for the lines that may concern the instance' do
      rules = ->(text) { "class nftables { file { '#{machine.path('www/rules')}': content => '#{text}' } } include nftables" }
      ['tcp dport 22 accept', 'tcp dport { 22, 2222 } accept', 'tcp dport 22-99 drop'].each do |line|
        run(1, no_turn, instance, rules.call("tcp dport 80 accept\n#{line}"))
      end
      expect(machine.read('www/rules')).to include '2222'
    end

    it "holds a module's file of rules, and whatever follows the instance to a new port" do
      code = lambda do |port|
        [instance(port: port), "class nftables { file { '#{machine.path('www/rules')}': content => 'v#{port}' } } include nftables",
         "class base { setting { 'open': value => '#{port}'; 'address': value => '10.0.0.#{port}' } } include base"]
      end
      [80, 81].each { |port| run(1, no_turn, *code.call(port)) }
      expect(%w[www/rules settings/open settings/address].map { |name| machine.read(name) }).to eq %w[v80 80 10.0.0.81]
    end
  end
end
