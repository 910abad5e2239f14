# frozen_string_literal: true

require_relative '../../../../../spec/src/test/resources/io/discovery/spec/loaded_features'
require 'fileutils'
require 'json'
require 'puppet'

# Uses the modules as one Ruby runtime of a Puppet server does: it reads manifests and functions again for each catalog,
# and keeps types, report processors and required files.
class Server
  NODE = 'node.example.lan'
  MODULES = { 'discovery' => 'puppet-module', 'discovery_hiera' => 'hiera-backend', 'discovery_facts' => 'facter-plugin' }.freeze
  FACTS = { 'os' => { 'family' => 'Debian', 'name' => 'Debian', 'release' => { 'major' => '12' } },
            'networking' => { 'fqdn' => NODE } }.freeze

  def initialize(home, port)
    @home = home
    level = { name: 'discovery', lookup_key: 'discovery_hiera', uri: 'kv:hiera', options: { port: port, timeout: 30 } }
    File.write("#{home}/hiera.yaml", JSON.generate(version: 5, hierarchy: [level]))
    Puppet.initialize_settings(%w[confdir codedir vardir publicdir logdir rundir].map { |name| "--#{name}=#{home}" })
    Facter.define_singleton_method(:value) { |name| { operatingsystem: 'Debian', osfamily: 'Debian' }[name.to_sym] }
    Puppet::Util::Log.newdestination(:console)
    ENV['DISCOVERY_HTTP_ADDR'] = "127.0.0.1:#{port}"
    @facts = FACTS.merge('port' => port)
    %i[file exec package service notify schedule stage user group].each { |name| Puppet::Type.type(name) }
    # Saves each process the time in which Puppet loads its compiler.
    Puppet::Parser::Compiler.compile(Puppet::Node.new(NODE, environment: Puppet::Node::Environment.create(:empty, [])))
  end

  # Runs the block in a copy of this process, and returns its result. What the block loads does not stay.
  def forked
    result = "#{@home}/result.json"
    pid = fork do
      # It lives for seconds, and a collection would copy the memory of its parent.
      GC.disable
      File.write(result, JSON.generate(yield))
      $stdout.flush
      exit!(true)
    end
    Process.wait2(pid).last.success? ? JSON.parse(File.read(result)) : abort
  end

  # Copies the files, because Ruby would tell the targets of links apart.
  def deploy(environment, checkout)
    FileUtils.rm_rf("#{@home}/#{environment}")
    MODULES.each do |name, directory|
      FileUtils.mkdir_p("#{@home}/#{environment}/#{name}")
      FileUtils.cp_r(Dir["#{checkout}/#{directory}/*"].grep_v(%r{/spec\z}), "#{@home}/#{environment}/#{name}")
    end
  end

  def within(name)
    environment = Puppet::Node::Environment.create(name.to_sym, ["#{@home}/#{name}"], "#{__dir__}/site.pp")
    Puppet.override(environments: Puppet::Environments::Static.new(environment), current_environment: environment) { yield environment }
  end

  # Returns the resources of the catalog, with the features of a version.
  def compile(name, version)
    within(name) do |environment|
      node = Puppet::Node.new(NODE, environment: environment)
      node.fact_merge(Puppet::Node::Facts.new(NODE, @facts.merge('version' => version)))
      resources = Puppet::Parser::Compiler.compile(node).to_data_hash['resources']
      JSON.parse(JSON.generate(resources.map { |resource| resource.except('file') }))
    end
  end

  # A report processor warns if its request fails.
  def clean_node(name, processor)
    within(name) { Puppet::Reports.report(processor)&.destroy(NODE) }
  end

  # What the compiler uses of each type.
  def types(name)
    within(name) do
      Dir["#{@home}/#{name}/*/lib/puppet/type/*.rb"].to_h do |file|
        type = Puppet::Type.type(File.basename(file, '.rb'))
        [type.name, { attributes: type.allattrs.sort, keys: type.key_attributes, titles: type.title_patterns.inspect }]
      end
    end
  end
end
