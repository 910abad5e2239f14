# frozen_string_literal: true

require 'fileutils'
require 'json'
require 'puppet'

module Puppet
  module Test
    # Puppet's log has a destination for a class of this name.
    class LogCollector
      def initialize(logs)
        @logs = logs
      end

      def <<(log)
        @logs << log
      end
    end
  end
end

# A directory that real Puppet runs manage, with providers that keep services and packages in it. The command
# `discovery` is a script that grants or refuses turns, and records them.
class Machine
  COMMAND = <<~'SH'
    #!/bin/sh
    home=${0%/*}
    echo started >>"$home/journal"
    [ "$2" = change ] || exit 2
    while read -r step; do
      case $(cat "$home/grants"):$step in 'interrupt:'* | *interrupt:{*) kill "$PPID"; step= ;; esac
      case $step in change | drain) ;; *) echo "$step" >>"$home/journal"; exit ;; esac
      if ! grep -q "$step" "$home/grants"; then
        echo refused >>"$home/journal"
        [ -n "$held" ] || { echo 'Postponed: no slot' >&2; exit 75; }
        echo 'discovery: hold: no slot'
      else
        held=yes
        echo "$step" >>"$home/journal"
        echo 'discovery: the turn has come'
      fi
    done
    echo abandoned >>"$home/journal"
  SH

  class << self
    attr_accessor :current

    def prepare(home, modules)
      Puppet.initialize_settings(%w[confdir codedir vardir publicdir logdir rundir].flat_map { |dir| ["--#{dir}", "#{home}/#{dir}"] })
      @environment = Puppet::Node::Environment.create(:production, [modules])
      Puppet.push_context(environments: Puppet::Environments::Static.new(@environment), current_environment: @environment)
      Puppet.push_context(loaders: Puppet::Pops::Loaders.new(@environment))
      # Facter would examine this machine, and ask a cloud's metadata address.
      Facter.define_singleton_method(:value) { |name| { operatingsystem: 'Debian', osfamily: 'Debian' }[name.to_sym] }
      preload
      add_service
      add_package
      add_setting
      Puppet::Transaction.prepend(Interruption)
      Puppet::Transaction::ResourceHarness.prepend(Recording)
    end

    # Returns the catalog as an agent gets it from its server.
    def compile(code)
      Puppet[:code] = code
      environment = Puppet::Node::Environment.create(:production, @environment.modulepath)
      compiled = Puppet.override(environments: Puppet::Environments::Static.new(environment), current_environment: environment) do
        Puppet::Parser::Compiler.compile(Puppet::Node.new('node.example.lan', environment: environment)).to_resource.to_data_hash
      end
      Puppet[:code] = ''
      catalog = Puppet::Resource::Catalog.from_data_hash(JSON.parse(JSON.generate(compiled)))
      catalog.tap { catalog.environment_instance = @environment }
    end

    private

    # Otherwise each run would spend most of its time on loading these.
    def preload
      %i[file exec notify whit stage schedule component filebucket user group discovery_rolling_scope discovery_guard].each do |name|
        Puppet::Type.type(name)
      end
      Puppet::Type.type(:discovery_rolling_restart).new(name: 'loads the guard')
      %w[digest/sha2 enc/utf_16le enc/utf_16be puppet/file_bucket/dipper puppet/file_serving/fileset].each { |name| require name }
      Puppet::FileServing::Metadata.indirection.terminus(:file)
      Puppet::FileServing::Content.indirection.terminus(:file)
    end

    # A program reads the files in `etc` when it starts.
    def add_service
      Puppet::Type.type(:service).provide(:recorded) do
        has_feature :refreshable
        define_method(:status) { File.exist?(Machine.current.path("run/#{resource[:name]}")) ? :running : :stopped }
        define_method(:start) { Machine.current.start(resource[:name]) }
        define_method(:stop) { Machine.current.stop(resource[:name]) }
        define_method(:restart) { start.tap { Machine.current.note("restart #{resource[:name]}") } }
      end
    end

    def add_package
      Puppet::Type.type(:package).provide(:recorded) do
        has_feature :versionable, :installable
        define_singleton_method(:instances) { [] }
        define_method(:query) { Machine.current.read("packages/#{resource[:name]}")&.then { |version| { ensure: version } } }
        define_method(:properties) { query || { ensure: :absent } }
        define_method(:install) { Machine.current.write("packages/#{resource[:name]}", resource[:ensure]) }
      end
    end

    # Like the providers of firewall rules, it writes only in `flush`.
    def add_setting
      Puppet::Type.newtype(:setting) do
        newparam(:name, namevar: true)
        newproperty(:value)
      end
      Puppet::Type.type(:setting).provide(:recorded) do
        define_method(:value) { Machine.current.read("settings/#{resource[:name]}") || 'none' }
        define_method(:value=) { |_| nil }
        define_method(:flush) { Machine.current.write("settings/#{resource[:name]}", resource.should(:value)) }
      end
    end
  end

  # Sends the run a signal before one of its resources.
  module Interruption
    private

    def eval_resource(resource, *)
      Machine.current.before_resource unless resource.type == :whit
      super
    end
  end

  # Notes each change that really happens. The guard's hook comes before this one.
  module Recording
    private

    def sync(event, param, *)
      Machine.current.note("sync #{param.resource.ref}")
      super
    end
  end

  attr_reader :home

  def initialize(home)
    @home = home
    FileUtils.mkdir_p(%w[etc www ssl run packages settings done state puppet.d].map { |name| path(name) })
    File.write(path('discovery'), COMMAND, perm: 0o755)
  end

  def path(name)
    File.join(home, name)
  end

  def read(name)
    File.read(path(name)) if File.file?(path(name))
  end

  def write(name, text)
    File.write(path(name), text.to_s)
  end

  def note(line)
    File.open(path('journal'), 'a') { |journal| journal.puts(line) }
  end

  def start(name)
    write("run/#{name}", configuration)
  end

  def stop(name)
    File.delete(path("run/#{name}"))
    note("stop #{name}")
  end

  def configuration
    JSON.generate(files('etc'))
  end

  # Content and mode of the files below these directories.
  def files(*directories)
    Dir.glob("{#{directories.join(',')}}/**/*", base: home).sort.to_h { |name| [name, [read(name), File.stat(path(name)).mode]] }
  end

  def before_resource
    Process.kill(@signal, Process.pid) if @countdown && (@countdown -= 1).negative?.tap { |due| @countdown = nil if due }
  end

  # Applies a catalog in a process of its own, and returns the lines of the journal. If `signal` is STOP, the block runs
  # while that process is stopped.
  #
  # @param grants the steps that get a turn; `interrupt` as the last one ends Puppet at the step after them
  def apply(catalog, grants, tags: '', signal: nil, after: nil, &meanwhile)
    write('grants', grants.join(' '))
    write('journal', '')
    ended, open = IO.pipe
    pid = fork { run(catalog, tags, signal, after, open) }
    open.close
    if Process.wait2(pid, Process::WUNTRACED).last.stopped?
      meanwhile.call
      Process.kill(:CONT, pid)
      Process.wait(pid)
    end
    # The command of a killed run has the other end, too.
    ended.read
    ended.close
    read('journal').lines(chomp: true)
  end

  # A second run beside a stopped one.
  def overlap(catalog)
    note('overlap')
    Process.wait(fork { run(catalog, '', nil, nil, nil) })
    note('alone')
  end

  private

  def run(catalog, tags, signal, after, open)
    Machine.current = self
    report = Puppet::Transaction::Report.new
    @signal = signal
    @countdown = after
    open&.close_on_exec = false
    Puppet::Util::Log.newdestination(Puppet::Test::LogCollector.new(logs = []))
    { statedir: path('state'), statefile: path('state/state.yaml'), transactionstorefile: path('state/store.yaml'), tags: tags }
      .each { |name, value| Puppet[name] = value }
    catalog.to_ral.tap(&:finalize).apply(report: report)
    write('warnings', logs.select { |log| log.level == :warning }.map(&:message).join("\n"))
    logs.select { |log| log.level == :err }.each { |log| note("error #{log.source}: #{log.message.tr("\n", ' ')}") }
  rescue StandardError => e
    note("error #{e.message} #{e.backtrace.first(3)}")
  ensure
    write('completed', report.transaction_completed)
    exit!
  end
end
