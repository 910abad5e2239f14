# frozen_string_literal: true

# Applies generated commits of a role with real Puppet, while any resource fails or is left out, or the run is killed.
# After every resource, the files must be whole declarations. With a launcher, the real agent must have them in effect,
# also after a restart.
#
# usage: ruby cases.rb HOME MODULES FIRST_SEED CASES [LAUNCHER HTTP_PORT DNS_PORT SERVER_PORT GOSSIP_PORT]

require_relative 'agent'
require_relative 'node'
require_relative 'role'

# The life of one node.
class Case
  COMMITS = 4

  def initialize(seed, home, launcher, *ports)
    @random = Random.new(seed)
    FileUtils.rm_rf("#{home}/#{seed}")
    @node = Node.new("#{home}/#{seed}")
    @role = Role.new(@random, @node.home)
    @agent = launcher && Agent.new(launcher, @node, ports.map { |port| Integer(port) })
  end

  def run
    separate_files if @random.rand(3).zero?
    @agent&.start
    COMMITS.times do
      @role.commit
      apply(@random.rand(1..2), @random.rand(3).zero? ? { signal: :KILL, after: @random.rand(30) } : {})
      apply(0) if @random.rand(2).zero?
    end
    apply(0)
  ensure
    @agent&.stop
  end

  private

  def declared
    @role.services.sort_by(&:id).map do |service|
      Node::Instance.new(*service.to_a.first(3), service.checks.to_h { |check| [check.id, @role.command(check)] })
    end
  end

  # As the module has left them up to version 0.6.0.
  def separate_files
    @role.services.each do |service|
      @node.write("puppet.d/service_#{service.id}.json",
                  JSON.generate(service: { id: service.id, name: service.name, port: Role::PORTS[service.name], tags: [service.tag] }))
      service.checks.each do |check|
        @node.write("etc/#{check.plugin}", '')
        keys = { id: check.id, name: check.id, service_id: service.id, interval: '1s', args: @role.command(check) }
        @node.write("puppet.d/check_#{check.id}.json", JSON.generate(check: keys))
      end
    end
  end

  def apply(faults, interruption = {})
    before = @node.instances
    @node.allowed = before + declared
    @node.kept = Node.names(before) & Node.names(declared)
    manifest = @role.manifest(faults)
    journal = @node.apply(Machine.compile(manifest), [], **interruption)
    problems = journal.grep(/\A(breach|error)/).grep_v(%r{/missing/fault}).uniq + [@node.breach].compact
    problems += incomplete(before, journal) if faults.zero?
    raise "#{problems.join("\n")}\nThe files had #{before}, and the manifest is\n#{manifest}" if problems.any?

    follow if @agent
  end

  # What a run without a fault has left undone.
  def incomplete(before, journal)
    return ["the files have #{@node.instances}"] unless @node.instances == declared

    due = @role.services.zip(@role.services.map { |service| before.find { |old| old.id == service.id } }).flat_map do |service, old|
      new_check = service.checks.any? { |check| !check.inner && !old&.checks&.key?(check.id) }
      [*("refresh service of #{service.name}" if old&.tag != service.tag), *("refresh checks of #{service.name}" if new_check)]
    end
    (due - journal).map { |line| "no #{line}" }
  end

  def follow
    in_effect = @agent.await(@node.instances)
    return unless @random.rand(2).zero?

    @agent.stop(%i[TERM KILL].sample(random: @random))
    @agent.start
    again = @agent.await(@node.instances)
    raise "a restart has replaced #{in_effect} by #{again}" unless again == in_effect
  end
end

home, modules, first, count, launcher, *ports = ARGV
Machine.prepare(home, modules)
(Integer(first)...Integer(first) + Integer(count)).each do |seed|
  Case.new(seed, home, launcher, *ports).run
rescue RuntimeError => e
  abort "With the seed #{seed}: #{e.message}"
end
puts "#{count} cases keep the rule"
