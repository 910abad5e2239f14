# frozen_string_literal: true

# The guard's decisions, on catalogs of plain values. These specs need no Puppet.

require_relative '../../../../../puppet-module/lib/puppet_x/discovery/guard/core/run'

# What the core asks of a resource.
class PlainResource
  LISTS = %i[containers targets dependents fragments tags own_tags filtered_ports checked_services changed_lines service_ports].freeze
  FLAGS = %i[relay? ends_stage? refresh_only? firewall? purged? noop? declared_noop? stopped? crashed? runs_again? generates?
             mentions? rule_file?].freeze

  attr_reader :ref
  alias key ref
  alias label ref
  alias digest ref

  LISTS.each { |name| define_method(name) { @facts[name] ||= [] } }
  FLAGS.each { |name| define_method(name) { |*| @facts[name] } }

  def initialize(ref, facts)
    @ref = ref
    @facts = facts
    dependents.concat(targets)
  end

  def type
    ref[/\A[^\[]*/].downcase.to_sym
  end

  def path
    ref[/\AFile\[(.*)\]/, 1]
  end

  def scheduled?
    true
  end
end

# Resources by their references.
class PlainCatalog < Hash
  alias resources values
  alias declared values

  def containers
    values.select { |resource| resource.type == :class }
  end
end

RSpec.describe PuppetX::Discovery::Guard::Run do
  let(:catalog) { PlainCatalog.new }
  let(:state) { PuppetX::Discovery::Guard::State.new }
  let(:instances) { [instance('api', 81), instance('web', 80)] }
  let(:run) { next_run }
  let(:questions) { [] }
  let!(:web) { declare('Service[web]', 'Systemd::Unit[web]', 'Class[Units]') }
  let!(:api) { declare('Service[api]', 'Systemd::Unit[api]', 'Class[Units]') }

  def next_run
    described_class.new(catalog, instances, state)
  end

  def declare(ref, *containers, **facts)
    catalog[ref] = PlainResource.new(ref, facts.merge(containers: containers))
  end

  def instance(id, port)
    PuppetX::Discovery::Guard::Instance.new(
      id: id, definition: "/d/service_#{id}.json", declared: true, registered: true, manages: ["Service[#{id}]"],
      containers: ["Class[Profile::#{id.capitalize}]"], place: id, port: port, old_port: port, command: 'discovery'
    )
  end

  def owners(resource, of: run)
    of.scope.owners(resource).flat_map(&:ids)
  end

  # Answers the questions of a change, and returns whether it may happen.
  def change?(resource, paused: nil, **options)
    while (decision = run.change(resource, **options)).is_a?(described_class::Ask)
      questions << [decision.unit.name, decision.drain ? 'drain' : 'slot', ('briefly' if decision.brief)].compact.join(' ')
      run.answer(decision, ('paused' if decision.unit.name == paused))
    end
    decision.is_a?(described_class::Apply)
  end

  it 'uses no Puppet, file, process or clock' do
    core = Dir[File.expand_path('../../../../../puppet-module/lib/puppet_x/discovery/guard/core/*.rb', __dir__)]
    lines = core.flat_map { |file| File.readlines(file) }.grep_v(/\A\s*#/)
    expect(lines).not_to be_empty
    expect(lines.grep(/\b(Puppet|File|Dir|IO|Time|Process)(\.|::)|Puppet\[|\.puppet\b|require |require_relative '\.\./)).to be_empty
  end

  { ['Class[Profile::Web]'] => %w[web], ['Class[Profile::Web::Tls]'] => %w[web], ['Class[Profile::Webmail]'] => [],
    ['Systemd::Unit[api]', 'Class[Units]'] => %w[api], ['Systemd::Unit[cron]', 'Class[Units]'] => [],
    ['Class[Systemd::Journal]'] => [], ['Class[Units::Base]'] => %w[api web],
    ['Class[Discovery::Config]', 'Class[Profile::Web]'] => [] }.each do |containers, ids|
    it("gives a file in #{containers.join(' in ')} to #{ids}") { expect(owners(declare('File[/f]', *containers))).to eq ids }
  end

  context "when a defined type of the program's module declares the services" do
    before { %w[web api].each { |name| declare("Service[#{name}]", "Redis::Instance[#{name}]", "Class[Profile::#{name.capitalize}]") } }

    { ['Class[Redis::Install]'] => %w[api web], ['Redis::Acl[app]', 'Class[Accounts]'] => %w[api web],
      ['Redis::Acl[app]', 'Class[Profile::Web::Users]'] => %w[web], ['Redis::Instance[api]', 'Class[Profile::Api]'] => %w[api],
      ['Redis::Instance[test]', 'Class[Profile::Test]'] => [] }.each do |containers, ids|
      it("gives a file in #{containers.join(' in ')} to #{ids}") { expect(owners(declare('File[/f]', *containers))).to eq ids }
    end
  end

  it 'gives a file in a shared place to the service that it notifies' do
    expect(owners(declare('File[/f]', 'Class[Units]', targets: [web]))).to eq %w[web]
  end

  it 'gives a rule of the firewall to the instances whose port it covers' do
    rules = [22..22, 80..80, 0..99].map { |ports| declare("Firewall[#{ports}]", filtered_ports: [ports]) }
    expect(rules.map { |rule| owners(rule) }).to eq [[], %w[web], %w[api web]]
  end

  it 'does not let an exemption spread through include' do
    tags = %w[discovery_unguarded monitoring]
    files = { 'Monitoring' => [], 'Monitoring::Part' => %w[part], 'Server' => %w[server] }.map do |name, more|
      declare("File[/#{name}]", declare("Class[#{name}]", tags: tags + more).ref, tags: tags + more, targets: [web])
    end
    expect(files.map { |file| owners(file) }).to eq [[], [], %w[web]]
  end

  it 'guards a file that has lost its guarded fragment, until that change is made' do
    file = declare('File[/rules]', fragments: [declare('Fragment[http]', 'Class[Profile::Web]')])
    next_run.conclude
    file.fragments.clear
    next_run.conclude
    expect(owners(file, of: next_run)).to eq %w[web]
    next_run.tap { |later| later.settled(file) }.conclude
    expect(owners(file, of: next_run)).to be_empty
  end

  it 'takes all slots before it drains' do
    change?(declare('File[/f]', targets: [web, api]))
    expect(questions).to eq ['api slot', 'web slot', 'api drain', 'web drain']
  end

  it 'does not wait for a slot while another instance is drained' do
    [web, api].each { |service| change?(service) }
    expect(questions).to eq ['web drain', 'api drain briefly']
  end

  it 'skips what depends on a held change, but not a later stage' do
    user = declare('User[gone]')
    web.dependents << declare('Whit[main]', relay?: true, ends_stage?: true, dependents: [user]) << declare('Exec[test]')
    expect(change?(web, paused: 'web')).to be false
    expect([run.skip?(catalog['Exec[test]'], true), run.skip?(user, false)]).to eq [true, false]
    expect(state.refreshes).to include 'Exec[test]'
  end

  it 'does not couple services through a shared reload' do
    reload = declare('Exec[reload]', refresh_only?: true, dependents: [web, api])
    change?(declare('File[/api]', targets: [reload, api]), paused: 'api')
    expect([reload, web, api].map { |resource| run.skip?(resource, false) }).to eq [false, false, true]
  end

  it 'holds an unguarded package after a held source only if it changes' do
    same, upgraded = %w[ssh tool].map { |name| declare("Package[#{name}]", dependents: [declare("Service[#{name}]")]) }
    update = declare('Exec[update]', refresh_only?: true, dependents: [same, upgraded])
    change?(declare('File[/source]', 'Class[Profile::Api]', targets: [update]), paused: 'api')
    expect([run.skip?(same, false), change?(upgraded)]).to eq [false, false]
    expect(%w[ssh tool].map { |name| run.skip?(catalog["Service[#{name}]"], false) }).to eq [false, true]
  end

  context 'when an instance without manages moves to another port' do
    let!(:parts) do
      [declare('File[/d/service_cache.json]', service_ports: [90, 91]), declare('Firewall[cache]', filtered_ports: [91..91]),
       declare('File[/cache]', mentions?: true, targets: [declare('Service[cache]')])]
    end

    it('takes no turn') { expect(parts.map { |part| change?(part, paused: 'api') }).to all be true }

    it 'does not begin while its restart could be held' do
      api.dependents << catalog['Service[cache]']
      expect(parts.map { |part| change?(part, paused: 'api') }).to all be false
    end
  end

  it 'begins no change that needs the held one of another service, but starts a crashed program' do
    crashed = declare('Service[web]', crashed?: true)
    api.dependents << crashed
    change?(api, paused: 'api')
    expect(change?(declare('File[/web]', targets: [crashed]))).to be false
    expect([run.skip?(crashed, false), change?(crashed, starts: true)]).to eq [false, true]
  end

  context 'when a service moves to another port' do
    let!(:port) { declare('File[/port]', targets: [web]) }

    before { instances.last.port = 8080 }

    it 'does not begin while another service could hold what it depends on' do
      declare('File[/certificate]', targets: [web, api])
      expect(change?(port, paused: 'api')).to be false
    end

    it 'does not begin while another service could hold its file of firewall rules' do
      declare('File[/rules]', rule_file?: true, filtered_ports: [81..81, 8080..8080], changed_lines: [[], %w[81 8080]])
      expect(change?(port, paused: 'api')).to be false
    end

    it 'needs no other turn for a shared resource that is already in sync' do
      run.settled(declare('File[/certificate]', targets: [web, api]))
      expect(change?(port, paused: 'api')).to be true
    end
  end

  it 'takes a turn for a command of every run only if it refreshes the service' do
    commands = [[], [web]].map { |targets| declare("Exec[#{targets.size}]", 'Class[Profile::Web]', runs_again?: true, targets: targets) }
    commands.each { |command| next_run.settled(command, executed: true) }
    expect(commands.map { |command| change?(command, paused: 'web') }).to eq [true, false]
  end

  it 'fails a turn that ends between a change and its refresh' do
    change?(declare('File[/f]', targets: [web]))
    expect(run.conclude.report(run.units.last, nil, %w[web]))
      .to include('Outcome' => 'failed', 'Result' => include('Failure' => 'Service[web] has not been refreshed yet'))
  end
end
