# frozen_string_literal: true

require_relative '../guard/machine'

# A machine whose Puppet runs note each moment at which its files are not whole declarations.
class Node < Machine
  # A declaration as it is compared: the checks are commands by id.
  Instance = Struct.new(:name, :id, :tag, :checks)

  # The instances that a run may leave, and the names of services and ids of checks that it must not lose.
  attr_accessor :allowed, :kept

  def self.names(instances)
    instances.flat_map { |one| [one.name, *one.checks.keys] }
  end

  def instances
    documents = Dir.glob('puppet.d/*.json', base: home).map { |name| JSON.parse(read(name)) }
    separate = documents.flat_map { |document| [document['check'], *document['checks']].compact }
    documents.filter_map { |document| document['service'] }.sort_by { |service| service['id'] }.map do |service|
      checks = service.fetch('checks', []) + separate.select { |check| check['service_id'] == service['id'] }
      Instance.new(*service.values_at('name', 'id'), service['tags'].first, checks.to_h { |check| check.values_at('id', 'args') })
    end
  end

  # A check that has lost its place may outlast the declaration for a moment.
  def breach
    found = instances
    mixed = found.find { |one| allowed.none? { |whole| whole.to_a.first(3) == one.to_a.first(3) && whole.checks <= one.checks } }
    return "#{mixed} was never declared" if mixed

    early = found.flat_map { |one| one.checks.values }.find { |command| !File.exist?(command.last[/-e (\S+)/, 1]) }
    return "#{early} runs before its plugin is installed" if early

    # A check with a file of its own may outlast its service.
    lost = (kept - Node.names(found)).reject { |id| read("puppet.d/check_#{id}.json") }
    # Of two services that exchange checks, one is written first. The agent refuses that file until the other one follows.
    shared = found.flat_map { |one| one.checks.keys }.tally.values.any? { |files| files > 1 }
    lost &= Role::PORTS.keys if shared
    "#{lost} is lost" if lost.any?
  end

  def before_resource
    breach&.then { |text| note("breach: #{text}") }
    super
  end

  def start(name)
    note("refresh #{name}")
    write("run/#{name}", '')
  end
end
