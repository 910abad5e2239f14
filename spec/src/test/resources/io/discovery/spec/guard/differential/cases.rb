# frozen_string_literal: true

# Compares Puppet with and without the guard on generated sequences of good commits.
#
# usage: ruby cases.rb HOME MODULES, with a line "SEED [BUG]" on standard input for each case
#
# The answer is a JSON string: empty, or the difference in the smallest case that still has it.

require 'digest'
require_relative 'comparison'
require_relative 'host'

# Faults of a guard. They are planted in Puppet, so that they need nothing of the guard's code.
module PlantedBug
  class << self
    attr_accessor :chosen

    def in?(bug, resource)
      chosen == bug && resource.catalog.resources.any? { |each| each.type == :discovery_rolling_restart }
    end
  end

  def queue_events(resource, events)
    # Version 0.4.0 dropped the refresh of an exec without a condition.
    return if resource[:schedule] && PlantedBug.in?('lost', resource)

    super
  end

  # A drain restarts services that nothing has notified.
  def process_events(resource)
    super
    return unless resource.type == :service && PlantedBug.in?('invented', resource)

    resource.refresh if Machine.current.read('journal').include?('drain') && !resource.noop?
  end
end

# Tries to leave out each element once.
def smallest(plan, host, rule, kept = 0)
  smaller = plan.smaller[kept]
  return plan unless smaller

  Comparison.new(smaller, host).difference&.rule == rule ? smallest(smaller, host, rule, kept) : smallest(plan, host, rule, kept + 1)
end

def answer(seed, host)
  plan = Plan.new(seed)
  # Only a plan with a schedule can show that bug.
  return '' if PlantedBug.chosen == 'lost' && plan.parts.none? { |part| part.shape == :renewal }

  found = Comparison.new(plan, host).difference
  return found.to_s if found.nil? || PlantedBug.chosen

  small = Comparison.new(smallest(plan, host, found.rule), host)
  "With the seed #{seed}, it does not hold that #{small.difference || found}\n#{small.story}"
end

home, modules = ARGV
Machine.prepare(home, modules)
Types.add
# Waiting for the disk, and searching the load path for each defined type, would take a sixth of the time.
File.define_method(:fsync) { 0 }
types = {}
Puppet::Type.singleton_class.prepend(Module.new { define_method(:type) { |name| types.fetch(name) { types[name] = super(name) } } })
Puppet::Transaction::EventManager.prepend(PlantedBug)
host = Host.new("#{home}/host")
$stdout.sync = true
$stdin.each_line do |line|
  seed, PlantedBug.chosen = line.split
  puts JSON.generate(answer(Integer(seed), host))
end
