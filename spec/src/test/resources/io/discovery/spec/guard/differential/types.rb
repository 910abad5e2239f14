# frozen_string_literal: true

# Resource types with the names, parameters and generated resources of those in Forge modules, which act on a Host.
module Types
  Status = Struct.new(:exitstatus)

  class << self
    def add
      add_exec
      add_firewall
      add_concat
      Puppet::Type.newtype(:anchor) do
        newparam(:name)
        define_method(:refresh) { nil }
      end
    end

    private

    # A process for each command would take most of the test's time.
    def add_exec
      Puppet::Type.type(:exec).provide(:simulated) do
        define_method(:validatecmd) { |_| true }
        define_method(:run) { |command, _check = false| ['', Status.new(Machine.current.command(*command.split) ? 0 : 1)] }
      end
    end

    def add_firewall
      type = Puppet::Type.newtype(:firewall) do
        ensurable
        newparam(:name)
        newproperty(:dport)
      end
      type.provide(:simulated) do
        define_singleton_method(:instances) { Dir.children(Machine.current.path('rules')).sort.map { |name| new(name: name) } }
        define_method(:dport) { Machine.current.read("rules/#{name}") }
        define_method(:dport=) { |port| Machine.current.write("rules/#{name}", port) }
        define_method(:exists?) { !dport.nil? }
        define_method(:create) { self.dport = resource[:dport] }
        define_method(:destroy) { File.delete(Machine.current.path("rules/#{name}")) }
      end
    end

    def add_concat
      Puppet::Type.newtype(:concat_fragment) { %i[name target content].each { |name| newparam(name) } }
      Puppet::Type.newtype(:concat_file) do
        newparam(:path, namevar: true)
        define_method(:fragments) { catalog.resources.select { |each| each.type == :concat_fragment && each[:target] == title } }
        define_method(:generate) { [@file = Puppet::Type.type(:file).new(path: title, ensure: :file)] }
        define_method(:eval_generate) { [@file.tap { @file[:content] = fragments.map { |each| "#{each[:content]}\n" }.sort.join }] }
        # The real one remembers an empty content if it is called before a fragment's source exists.
        define_method(:should_content) { Machine.current.note('error: concat was asked for its content') }
      end
    end
  end
end
