# frozen_string_literal: true

require_relative '../machine'
require_relative 'types'

# A machine with several programs, whose Puppet runs stay in this process. A program loads its package and `etc/NAME`.
class Host < Machine
  STATE = %w[etc var run packages rules puppet.d].freeze

  # Stands for `discovery rolling change`. `grants/PROGRAM` has the steps that get a turn. While the run waits for its turn,
  # another machine migrates the program's database.
  TURNS = <<~'SH'
    #!/bin/sh
    cd "${0%/*}"
    for word; do case $word in -service=*) id=${word#*=}; programs="$programs ${id%-*}" ;; esac; done
    while read -r step; do
      echo "turn of$programs: $step" >>journal
      case $step in change | drain) ;; *) exit ;; esac
      answer='the turn has come'
      for program in $programs; do
        read -r grants <"grants/$program"
        case $grants in *$step*) ;; *) answer='hold: no slot' ;; esac
      done
      case $begun$answer in hold*) echo 'Postponed: no slot' >&2; exit 75 ;; esac
      [ -n "$begun" ] || echo 'Waiting: another machine has the slot'
      for program in $programs; do
        [ -z "$begun" ] && [ -e "outside/$program.schema" ] || continue
        read -r schema <"outside/$program.schema"
        printf %s "$schema" >"var/$program/schema"
      done
      begun=yes
      echo "discovery: $answer"
    done
    echo 'error: a turn has ended without a report' >>journal
  SH

  def initialize(home)
    super
    write('discovery', TURNS)
    { statedir: 'state', statefile: 'state/state.yaml', transactionstorefile: 'state/store.yaml' }
      .each { |setting, name| Puppet[setting] = path(name) }
    Puppet::Util::Log.newdestination(Puppet::Test::LogCollector.new(@logs = []))
    Machine.current = self
  end

  def reinstall(programs)
    directories = [*STATE, 'state', 'grants', 'outside']
    FileUtils.rm_rf(directories.map { |name| path(name) })
    directories += [*programs, 'base', 'shared'].flat_map { |name| ["etc/#{name}", "var/#{name}"] }
    directories += programs.flat_map { |name| ["etc/#{name}_back", "etc/#{name}_worker"] }
    directories.each { |name| Dir.mkdir(path(name)) }
  end

  def start(name)
    note("refresh #{name}")
    write("run/#{name}", JSON.generate(configuration_of(name)))
  end

  def configuration_of(name)
    contents("{etc/#{name}/**/*,packages/#{name}}")
  end

  def crash(name)
    FileUtils.rm_f(path("run/#{name}"))
  end

  # Every daily schedule is due again.
  def next_day
    write('state/state.yaml', read('state/state.yaml').gsub(/(:checked: )\d{4}/) { "#{Regexp.last_match(1)}2000" })
  end

  def state
    contents("{#{STATE.join(',')}}/**/*")
  end

  # Returns the lines of the journal.
  def converge(catalog, grants = {})
    grants.each { |program, steps| write("grants/#{program}", steps.join(' ')) }
    write('journal', '')
    @logs.clear
    Puppet::Util::Storage.clear
    catalog.to_ral.tap(&:finalize).apply
    logs = @logs.select { |log| log.level == :err || log.message.match?(/held/) }
    read('journal').lines(chomp: true) + logs.map { |log| "#{log.level}: #{log.source}: #{log.message.lines.first.chomp}" }
  end

  # The commands of `exec` resources; returns whether one has succeeded.
  def command(verb, first = nil, second = nil)
    case verb
    when 'same' then read(first) == read(second)
    when 'running' then read("run/#{first}")
    when 'reload' then start(first)
    when 'migrate' then read(first) != read(second) && write(second, read(first))
    when 'copy' then write(second, contents(first).values.join(' ')).tap { note("refresh #{second}") }
    else verb == 'true'
    end
  end

  private

  def contents(pattern)
    Dir.glob(pattern, base: home).sort.to_h { |name| [name, read(name)] }.compact
  end
end
