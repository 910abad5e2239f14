# frozen_string_literal: true

# The guard's decisions, on catalogs of plain values. These specs need no Puppet.

require_relative '../../../../../puppet-module/lib/puppet_x/discovery/guard/core/run'

# What the core asks of a resource.
class PlainResource
  LISTS = %i[containers targets dependents fragments tags own_tags filtered_ports checked_services changed_lines moved_ports words].freeze
  FLAGS = %i[relay? ends_stage? refresh_only? firewall? purged? noop? declared_noop? stopped? kept_running? generates? rule_file?
             open_ended? purges_early? down?].freeze

  attr_reader :ref, :facts
  alias label ref
  alias acts? ref

  LISTS.each { |name| define_method(name) { @facts[name] ||= [] } }
  FLAGS.each { |name| define_method(name) { |*| @facts.fetch(name, false) } }

  def initialize(ref, facts)
    @ref = ref
    @facts = facts
    dependents.concat(targets)
  end

  def key
    ref.downcase
  end

  def origin; end

  def commands; end

  def restarts?
    type != :exec || @facts[:restarts?]
  end

  def digest
    words.inspect
  end

  def refreshed
    targets + targets.flat_map(&:refreshed)
  end

  def type
    ref[/\A[^\[]*/].downcase.to_sym
  end

  def path
    ref[/\AFile\[(.*)\]/, 1]
  end

  def path_word
    path.sum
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

  # Applies the catalog whole. Then the commit gives these resources other words.
  def commit(changes)
    next_run.tap { |first| catalog.each_value { |resource| first.settled(resource) } }.conclude
    changes.each { |resource, word| resource.facts[:words] = [word] }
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
  def change?(resource, kind = nil, paused: nil)
    while (decision = run.change(resource, kind)).is_a?(described_class::Ask)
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

  it 'skips the changes that depend on a held one, but not drift or a later stage' do
    user, changed, same = %w[User[gone] Exec[changed] Exec[same]].map { |ref| declare(ref) }
    web.dependents << declare('Whit[main]', relay?: true, ends_stage?: true, dependents: [user]) << changed << same
    commit(web => 1, user => 2, changed => 3)
    expect(change?(web, paused: 'web')).to be false
    expect([changed, same, user].map { |resource| run.skip?(resource) }).to eq [true, false, false]
  end

  it 'does not couple services through a shared reload' do
    reload = declare('Exec[reload]', refresh_only?: true, dependents: [web, api])
    files = [api, web].map { |service| declare("File[/#{service.ref}]", targets: [reload, service]) }
    commit(files.zip([1, 2]))
    expect(files.map { |file| change?(file, paused: 'api') }).to eq [false, true]
  end

  it 'holds a package after a held source only if the commit changes it' do
    same, upgraded = %w[ssh tool].map { |name| declare("Package[#{name}]", open_ended?: true) }
    update = declare('Exec[update]', refresh_only?: true, dependents: [same, upgraded])
    source = declare('File[/source]', 'Class[Profile::Api]', targets: [update])
    commit(source => 1, upgraded => 2)
    change?(source, paused: 'api')
    expect([run.skip?(same), run.skip?(upgraded)]).to eq [false, true]
  end

  context 'with a change of a guarded file' do
    let!(:file) { declare('File[/web]', targets: [web]) }

    it 'holds what gets the same new word, in this run and the next, but no account' do
      half, common, account = %w[File[/half] File[/common] User[bob]].map { |ref| declare(ref) }
      declare('File[/old]', words: [2])
      commit(file => 1, half => 1, account => 1, common => 2)
      file.words << 2
      expect([half, common, account, file].map { |resource| change?(resource, paused: 'web') }).to eq [false, true, true, false]
      run.conclude
      expect(next_run.change(half)).to be_a described_class::Ask
    end

    it 'holds a file that a guarded one names or requires' do
      declare('File[/conf]', targets: [web], words: ['/named'.sum])
      named, other = %w[File[/named] File[/other]].map { |ref| declare(ref) }
      required = declare('File[/required]', dependents: [file])
      commit(file => 1, named => 2, required => 3, other => 4)
      expect([named, required, other].map { |resource| change?(resource, paused: 'web') }).to eq [false, false, true]
    end

    { 'comes before the service' => -> { { dependents: [web] } }, 'the profile declares' => -> { { tags: %w[profile::web] } } }
      .each do |relation, facts|
      it "holds the change of a program that #{relation}, but not without the guarded change" do
        back = declare('File[/back]', targets: [declare('Service[back]', **instance_exec(&facts))])
        commit(back => 1)
        expect(next_run.change(back)).to be_a described_class::Apply
        file.words << 2
        expect(change?(back, paused: 'web')).to be false
      end
    end

    it 'holds both of two services if one needs the other, but starts a crashed program' do
      web.facts.merge!(kept_running?: true, words: [3])
      api.dependents << web
      commit(file => 1, api => 2)
      expect([change?(file, paused: 'api'), change?(api), run.skip?(web), change?(web, :start)]).to eq [false, false, false, true]
    end

    it 'does not fail the turn for an unguarded resource that only comes after it' do
      web.dependents << (later = declare('Exec[later]'))
      commit(file => 1, later => 2)
      [file, web].each { |resource| change?(resource) && run.settled(resource) }
      change?(later)
      run.failed(later, false)
      expect(run.conclude.failure(run.units.last)).to be_nil
    end

    it 'drains before the first change of the group, although that alone would need no drain' do
      page = declare('File[/page]', 'Class[Profile::Web]')
      commit(file => 1, page => 2)
      change?(page)
      expect(questions).to eq ['web drain']
    end

    context "when another service's file from a source is held" do
      let!(:certificate) { declare('File[/certificate]', open_ended?: true, targets: [api], dependents: [web]) }

      before { commit(file => 1) }

      it('does not begin') { expect([change?(certificate, paused: 'api'), change?(file)]).to eq [false, false] }

      it 'completes what has begun' do
        expect([change?(file), change?(certificate, paused: 'api')]).to eq [true, false]
        expect(run.refresh(web)).to be_a described_class::Apply
      end
    end
  end

  it 'does not couple services through a resource that is declared noop' do
    file = declare('File[/web]', targets: [web])
    commit(file => 1)
    declare('File[/both]', targets: [web, api], declared_noop?: true)
    expect(change?(file, paused: 'api')).to be true
  end

  context 'when an instance without manages moves to a port that the catalog already has' do
    let!(:parts) do
      declare('File[/other]', words: [91])
      [declare('File[/d/service_cache.json]', moved_ports: [90, 91]), declare('Firewall[cache]'),
       declare('File[/cache]', targets: [declare('Service[cache]')])]
    end

    before { commit(parts.product([91]) << [api, 1]) }

    it('takes no turn') { expect(parts.map { |part| change?(part, paused: 'api') }).to all be true }

    it 'does not begin while its restart would be held' do
      api.dependents << catalog['Service[cache]']
      expect(parts.map { |part| change?(part, paused: 'api') }).to all be false
    end
  end

  it 'takes a turn without a commit only for a restart, or for what comes from outside the catalog' do
    echo, reload = [false, true].map { |restarts| declare("Exec[#{restarts}]", 'Class[Profile::Web]', restarts?: restarts) }
    facts = [{}, { targets: [echo] }, { targets: [reload] }, { targets: [web] }, { open_ended?: true }]
    resources = facts.each_with_index.map { |more, number| declare("Exec[#{number}]", 'Class[Profile::Web]', **more) }
    commit({})
    expect(resources.map { |resource| change?(resource, paused: 'web') }).to eq [true, true, false, false, false]
  end

  it 'takes a turn for an unchanged exec that manages lists' do
    deploy = declare('Exec[deploy]')
    instances.last.manages << deploy.ref
    commit({})
    expect(change?(deploy, paused: 'web')).to be false
  end

  it 'restores the file of a crashed service without a turn' do
    file = declare('File[/web]', targets: [web])
    web.facts.merge!(kept_running?: true, down?: true, words: [1])
    commit({})
    expect(change?(file, paused: 'web')).to be true
  end

  it 'does not drain for an unchanged exec, even in a turn' do
    resources = [declare('File[/source]', 'Class[Profile::Web]', open_ended?: true), declare('Exec[report]', 'Class[Profile::Web]')]
    commit({})
    resources.each { |resource| change?(resource) }
    expect(questions).to eq ['web slot']
  end

  it 'fails a turn that ends between a change and its refresh' do
    change?(declare('File[/f]', targets: [web]))
    expect(run.conclude.report(run.units.last, nil, %w[web]))
      .to include('Outcome' => 'failed', 'Result' => include('Failure' => 'Service[web] has not been refreshed yet'))
  end
end
