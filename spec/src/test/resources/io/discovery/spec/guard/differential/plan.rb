# frozen_string_literal: true

require_relative 'manifest'

# A site and its good commits, as data that can be made smaller.
class Plan
  PROGRAMS = %w[web cache queue].freeze
  TURN = %w[change drain].freeze
  ANSWERS = [[], [], %w[change], TURN, TURN].freeze

  Program = Struct.new(:name, :layout, :guarded)

  # One shape at one program. `other` is an earlier program, for the shapes that join two.
  Part = Struct.new(:id, :shape, :program, :other, :place)

  # `changes` has +1 for a new version of a part, and -1 for a revert. Each of `runs` has the answers by program. Unless the
  # commit `settles`, the next one arrives while changes are still held. The numbers `crash` and `edit` select the drift that
  # comes with it: a program that stops, and a file that a person changes. Without changes, that is all that happens.
  Commit = Struct.new(:changes, :crash, :edit, :runs, :settles)

  attr_reader :programs, :parts, :commits, :order

  def initialize(seed)
    @random = Random.new(seed)
    @order = seed
    @programs = PROGRAMS.first(pick([1, 2, 2, 3])).map { |name| Program.new(name, pick(Manifest::LAYOUTS), !one_in(5)) }
    programs.first.guarded = true if programs.none?(&:guarded)
    @parts = Array.new(@random.rand(3..7)) { |number| part("p#{number}") }.uniq { |part| identity(part) }
    @commits = Array.new(@random.rand(1..3)) { |number| commit(number.positive?) }
  end

  def names
    programs.map(&:name)
  end

  # The version of each part after this number of commits.
  def versions(count)
    parts.to_h { |part| [part.id, 5 + commits.first(count).sum { |commit| commit.changes.fetch(part.id, 0) }] }
  end

  # The programs whose refused turn may delay this one.
  def related(name)
    pairs = parts.select { |part| Shapes::JOINING.include?(part.shape) }.map { |part| [part.program, part.other] }
    pairs << having(:port_in_ruleset)
    # A package may come from any held source.
    pairs << having(:upgrade)
    names.reduce([name]) { |found, _| found | pairs.reject { |pair| (pair & found).empty? }.flatten.compact }
  end

  # Each plan with one element less.
  def smaller
    unused = names - parts.flat_map { |part| [part.program, part.other] }
    [*commits.each_index.map { |i| edit { commits.delete_at(i) } }, *parts.each_index.map { |i| edit { remove(parts[i]) } },
     *unused.map { |name| edit { programs.reject! { |each| each.name == name } } }, *commits.each_index.flat_map { |i| smaller_commits(i) }]
  end

  private

  def having(shape)
    parts.select { |part| part.shape == shape }.map(&:program)
  end

  def remove(part)
    parts.delete(part)
    commits.each { |commit| commit.changes.delete(part.id) }
  end

  def smaller_commits(index)
    commit = commits[index]
    [*%i[crash edit].select { |drift| commit[drift] }.map { |drift| edit { commits[index][drift] = nil } },
     *commit.runs.each_index.map { |i| edit { commits[index].runs.delete_at(i) } },
     *commit.changes.keys.map { |id| edit { commits[index].changes.delete(id) } }]
  end

  def edit(&change)
    Marshal.load(Marshal.dump(self)).tap { |copy| copy.instance_eval(&change) }
  end

  def pick(choices)
    choices.sample(random: @random)
  end

  def one_in(count)
    @random.rand(count).zero?
  end

  def part(id)
    program = pick(names)
    earlier = names.take_while { |name| name != program }
    shape = pick(Shapes.public_instance_methods.sort - (earlier.empty? ? Shapes::JOINING : []))
    Part.new(id, shape, program, (pick(earlier) if Shapes::JOINING.include?(shape)), pick(Manifest::PLACES))
  end

  # A program has one port, and a site one schedule.
  def identity(part)
    return :renewal if part.shape == :renewal

    [part.program, part.shape.start_with?('port') ? :port : part.shape]
  end

  def commit(may_revert)
    changed = one_in(4) ? [] : parts.select { one_in(2) } | [pick(parts)]
    crash, edit = Array.new(2) { @random.rand(1000) if one_in(changed.empty? ? 2 : 5) }
    direction = may_revert && one_in(4) ? -1 : 1
    runs = Array.new(@random.rand(1..2)) { names.to_h { |name| [name, pick(ANSWERS)] } }
    Commit.new(changed.to_h { |part| [part.id, direction] }, crash, edit, runs, one_in(3))
  end
end
