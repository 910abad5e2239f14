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

    @host.crash(step.commit.crash) if step.commit.crash
    @host.next_day if @plan.parts.any? { |part| part.shape == :renewal && step.commit.changes.key?(part.id) }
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
      @history << "commit #{step.commit.to_h.slice(:changes, :crash).compact}" if step.commit
      step.commit&.runs&.each { |grants| run(step, grants) }
    end
    run(period.last, answers(Plan::TURN))
    compare_refreshes(period)
  end

  def run(step, grants)
    # The agent lets Puppet repair a program that is down.
    grants = @plan.programs.to_h { |each| [each.name, each.guarded && @host.read("run/#{each.name}") ? grants[each.name] : Plan::TURN] }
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
    demand('no program is refreshed without a drain', refused.reject { |name| before["run/#{name}"] == now["run/#{name}"] })
    demand('every program runs', @plan.names.reject { |name| now["run/#{name}"] })
    demand('the firewall admits the port in use', @plan.names.reject { |name| reachable?(name, now) })
    waiting = ['shared', *refused.flat_map { |name| @plan.related(name) }]
    demand('nothing unrelated waits', different.grep_v(Regexp.union(waiting)))
  end

  def reachable?(program, state)
    port = JSON.parse(state["run/#{program}"])["etc/#{program}/port"]
    port.nil? || state.any? { |name, text| name.start_with?('rules/', 'run/shared') && text.include?(port) }
  end

  # Commits that arrive together need one refresh for all, or none if they cancel each other; the states show a lost one.
  def compare_refreshes(period)
    plain, guarded = [period.map(&:journal), @journals].map { |journals| journals.flat_map { |lines| lines.grep(/\Arefresh /).uniq }.tally }
    demand('no refresh is lost', plain.keys - guarded.keys) if period.one?
    demand('no refresh is invented', guarded.keys - plain.keys)
    # What depends on the turns of several programs may be refreshed in each.
    split = ['shared', *@plan.names.reject { |name| @plan.related(name).one? }]
    demand('no refresh is repeated', guarded.keys.grep_v(Regexp.union(split)).select { |line| guarded[line] > plain[line] })
  end
end
