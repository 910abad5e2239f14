# frozen_string_literal: true

require_relative 'plan'

# Applies the commits of a Plan without the guard and then with it. It knows only what a user sees.
class Comparison
  # The first rule that does not hold.
  class Difference < StandardError
    attr_reader :rule

    def initialize(rule, found)
      super("#{rule}: #{found}")
      @rule = rule
    end
  end

  EDITED = 'edited'

  Step = Struct.new(:commit, :manifest, :catalog, :state, :journal)

  def initialize(plan, host)
    @plan = plan
    @host = host
    @history = []
  end

  # @return [Difference, nil]
  def difference
    steps = [nil, *@plan.commits].each_with_index.map do |commit, count|
      manifest = Manifest.new(@plan, @plan.versions(count), @host)
      Step.new(commit, manifest, Machine.compile(manifest.to_s))
    end
    @host.reinstall(@plan.names)
    steps.each { |step| plain(step) }
    @host.reinstall(@plan.names)
    steps.slice_after { |step| step.commit.nil? || step.commit.settles }.each { |period| guarded(period) }
    demand('a run without a change does nothing', run(steps.last, answers([])).grep_v(/\Async Exec/))
  rescue Difference => e
    e
  end

  def story
    [*@plan.parts.map { |part| part.to_a.compact.first(3).join(' ') }, *@history, @manifest].join("\n").gsub(@host.home, '')
  end

  private

  def demand(rule, exceptions)
    raise Difference.new(rule, exceptions) unless exceptions.empty?
  end

  def answers(steps)
    @plan.names.to_h { |name| [name, steps] }
  end

  def deploy(step)
    @manifest = step.manifest
    @manifest.outside.each { |name, text| @host.write("outside/#{name}", text) }
    return unless step.commit

    drift(step.commit)
    @host.next_day if @plan.parts.any? { |part| part.shape == :renewal && step.commit.changes.key?(part.id) }
  end

  def drift(commit)
    programs = @host.state.keys.grep(%r{\Arun/}).map { |name| File.basename(name) } - ['shared']
    @host.crash(programs[commit.crash % programs.size]) if commit.crash
    file = commit.edit && @manifest.files[commit.edit % @manifest.files.size]
    @host.write(file, EDITED) if file && @host.read(file)
  end

  def plain(step)
    deploy(step)
    step.journal = @host.converge(step.catalog.filter { |resource| resource.type.start_with?('Discovery_') })
    step.state = @host.state
    demand('the commit is good without the guard', step.journal.grep(/\A(err|turn)/))
  end

  # The commits between two moments at which nothing is held.
  def guarded(period)
    @journals = []
    period.each do |step|
      deploy(step)
      @history << "commit #{step.commit.to_h.slice(:changes, :crash, :edit).compact}" if step.commit
      step.commit&.runs&.each { |grants| run(step, grants) }
    end
    compare_drift(period.first) if period.one? && period.first.commit&.changes&.empty?
    run(period.last, answers(Plan::TURN))
    compare_refreshes(period)
  end

  def run(step, grants)
    grants = @plan.programs.to_h { |each| [each.name, each.guarded ? grants[each.name] : Plan::TURN] }
    before = @host.state
    journal = @host.converge(step.catalog, grants)
    @history << ["run with #{grants}", *journal].join("\n  ") if step.commit
    @journals << journal
    demand('no run or turn fails', journal.grep(/\Aerr|"Outcome":"failed"/))
    compare_states(step.state, before, @host.state, grants.keys.reject { |name| grants[name] == Plan::TURN })
    journal
  end

  def compare_states(plain, before, now, refused)
    different = (plain.keys | now.keys).reject { |name| plain[name] == now[name] }
    if refused.empty?
      demand('the files end the same', different.grep_v(%r{\Arun/}))
      demand('the programs have loaded the same', different)
    end
    running = refused.select { |name| before["run/#{name}"] }
    demand('no program is refreshed without a drain', running.reject { |name| before["run/#{name}"] == now["run/#{name}"] })
    demand('every program runs', plain.keys.grep(%r{\Arun/}) - now.keys)
    # What a person has broken stays so until the restart that repairs it has its turn.
    @plan.names.reject { |name| edited?(name, now) }.each { |name| check_instance(name, now) }
    waiting = ['shared', *refused.flat_map { |name| @plan.related(name) }]
    demand('nothing unrelated waits', different.grep_v(Regexp.union(waiting)))
  end

  def edited?(program, state)
    state.any? { |name, text| name.match?(%r{\A(etc|run)/#{program}}) && text.include?(EDITED) }
  end

  # Whether held or not, a program works, and would after a restart.
  def check_instance(program, state)
    loaded = JSON.parse(state["run/#{program}"])
    demand('a program runs with the files on the disk', loaded == @host.configuration_of(program) ? [] : [program])
    demand('clients reach the port in use', [*loaded["etc/#{program}/port"]].reject { |port| reachable?(port, state) })
    parts = @plan.parts.select { |part| part.program == program }
    demand('both halves change, or neither', parts.reject { |part| fits?(part, loaded["etc/#{program}/#{part.id}"], state) })
  end

  def reachable?(port, state)
    [%w[rules/ run/shared], %w[puppet.d/]].all? { |places| state.any? { |name, text| name.start_with?(*places) && text.include?(port) } }
  end

  def fits?(part, value, state)
    case part.shape
    when :socket, :protocol then JSON.parse(state["run/#{part.program}_back"])["etc/#{part.program}_back/#{part.id}"] == value
    when :document_root then File.exist?(value)
    else true
    end
  end

  # Without a commit, only the restart of a running program takes a turn.
  def compare_drift(step)
    restarts = step.commit.edit && step.journal.grep(/\Arefresh [a-z_]+\z/).any?
    demand('drift that restarts nothing takes no turn', @journals.flatten.grep(/\Aturn/)) unless restarts
  end

  # Commits that arrive together need one refresh for all, or none if they cancel each other; the states show a lost one.
  def compare_refreshes(period)
    plain, guarded = [period.map(&:journal), @journals].map { |journals| journals.flat_map { |lines| lines.grep(/\Arefresh /).uniq }.tally }
    demand('no refresh is lost', plain.keys - guarded.keys) if period.one?
    demand('no refresh is invented', guarded.keys - plain.keys)
    # A program that has crashed is started before its turn.
    return if period.any? { |step| step.commit&.crash }

    # What depends on the turns of several programs may be refreshed in each.
    split = ['shared', *@plan.names.reject { |name| @plan.related(name).one? }]
    demand('no refresh is repeated', guarded.keys.grep_v(Regexp.union(split)).select { |line| guarded[line] > plain[line] })
  end
end
