# frozen_string_literal: true

# puppet-state: copies the state of Puppet for the agent, which has no permission to read the originals.
#
#   puppet-state             copies the state once
#   puppet-state --follow    also copies changes, until Puppet does not run and there are no more changes
#
# It runs as root, and writes into a directory that only the group of the agent can read: the summary and the outcome of
# the last run; the resources that it changed, failed or held; Puppet's two locks; the settings by which Puppet finds its
# server. The input cannot mislead root: links, pipes and devices are not read, sizes are limited, no object is loaded
# from YAML, and only plain values are written.
#
# DISCOVERY_PUPPET_DIRS   directories of Puppet, separated by blanks
# DISCOVERY_PUPPET_CONF   path of puppet.conf
# DISCOVERY_PUPPET_OUT    output directory; with the suffix .kept, that for what must outlast a reboot
# DISCOVERY_GROUP         group that can read the copies

require 'etc'
require_relative 'puppet_run'

module Discovery
  # The settings of "puppet agent". As in Puppet, [agent] has priority over [main], and in a section the first line counts.
  class Settings
    SERVERS = %w[server server_list use_srv_records srv_domain].freeze
    # Other settings may be secrets.
    READ = /\A(#{SERVERS.join('|')}|ca_server|certname|tags)\s*=\s*["']?(.*?)["']?\z/.freeze
    VARIABLE = /\$(?:([a-z_]+)|\{([a-z_]+)\})/.freeze
    # Characters of a server_list of some dozen names.
    MAX_LENGTH = 4096

    def initialize(text)
      sections = Hash.new { |all, name| all[name] = {} }
      section = 'main'
      text.each_line do |line|
        section = line.strip[/\A\[(\w+)\]\z/, 1] || section
        READ.match(line.strip) { |found| sections[section][found[1]] ||= found[2].strip }
      end
      @values = sections['main'].merge(sections['agent'])
    end

    def tags?
      !@values['tags'].to_s.empty?
    end

    # "?" stands for a value that is not plain, or has an unknown variable.
    def servers
      @values.slice(*SERVERS).map { |key, value| "#{key}=#{expanded(value).gsub(/\s*,\s*/, ',')[/\A[\w.:,-]*\z/] || '?'}\n" }.join
    end

    private

    def expanded(text)
      MAX_LENGTH.times do
        break if text.size > MAX_LENGTH
        return text unless (found = VARIABLE.match(text))

        text = found.pre_match + @values.fetch(found[1] || found[2], '?') + found.post_match
      end
      '?'
    end
  end

  # Reads Puppet's files, and writes the copies.
  class PuppetState
    SUMMARY = 'last_run_summary.yaml'
    REPORT = 'last_run_report.yaml'
    RUN_LOCK = 'agent_catalog_run.lock'
    DISABLED = 'agent_disabled.lock'
    # Those of Debian's packages and of the all-in-one packages. Before Puppet 7, the summary was beside the locks.
    DIRECTORIES = '/var/cache/puppet/public /var/cache/puppet/state /opt/puppetlabs/puppet/public /opt/puppetlabs/puppet/cache/state'
    DEBIAN_CONF = '/etc/puppet/puppet.conf'
    ALL_IN_ONE_CONF = '/etc/puppetlabs/puppet/puppet.conf'
    # With the description of every setting, puppet.conf has about 100 KiB.
    CONF_BYTES = 1 << 20
    # A summary has a few KiB: one line for each type of resource.
    SUMMARY_BYTES = 256 << 10
    # A report has about 700 bytes for each resource. Of a larger one, the beginning and the last lines are read.
    REPORT_BYTES = 64 << 20
    REPORT_END_BYTES = 4096
    DISABLED_BYTES = 4096
    PID_BYTES = 16
    # Seconds without a change before --follow ends.
    QUIET = 10
    # Seconds without a whole run after which a machine counts as moved to "puppet apply", or to noop.
    MOVED = 86_400

    def initialize(environment)
      given = environment.reject { |_, value| value.empty? }
      @directories = given.fetch('DISCOVERY_PUPPET_DIRS', DIRECTORIES).split
      @conf = given['DISCOVERY_PUPPET_CONF']
      @out = given.fetch('DISCOVERY_PUPPET_OUT', '/run/discovery/puppet')
      @kept = given.key?('DISCOVERY_PUPPET_OUT') ? "#{@out}.kept" : '/var/lib/discovery-puppet'
      @group = Etc.getgrnam(given.fetch('DISCOVERY_GROUP', 'discovery')).gid
      prepare(File.dirname(@out), 0o755, 'run chown root and chmod 0755 on it')
      prepare_for_agent(@out)
      prepare(@kept, 0o700, 'remove it')
    rescue ArgumentError => e
      abort "puppet-state: not written directory=#{@out} why=#{e.message}; reinstall the package discovery"
    end

    # The agent's unit and discovery-puppet.service may run this program at the same time.
    def copy
      File.open(@out) do |directory|
        directory.flock(File::LOCK_EX)
        # The lock is read first: if there is none, the files of the run are complete.
        pid = locking_process
        summary = newest(SUMMARY)
        settings = read(configuration(summary), CONF_BYTES, quiet: true)&.then { |text| Settings.new(text) }
        copy_run(summary, pid, settings&.tags?)
        publish('servers', settings&.servers)
        publish(RUN_LOCK, pid && "#{pid}\n")
        publish(DISABLED, disabled)
        pid
      end
    end

    # systemd does not watch the directories while this program runs, nor for a moment after that. So it must handle the
    # last change before it ends: changes at the end of a run follow within moments, those of operators within seconds.
    def follow
      watched = [@conf || DEBIAN_CONF, ALL_IN_ONE_CONF, *[SUMMARY, REPORT, RUN_LOCK, DISABLED].flat_map { |name| paths(name) }]
      before = pid = nil
      quiet = 0
      while quiet < QUIET || alive?(pid)
        now = fingerprint(watched)
        quiet = now == before ? quiet + 1 : 0
        pid = copy if quiet.zero?
        before = now
        sleep 1
      end
      # A run that was killed after its summary changes no more file.
      copy
    end

    private

    # Puppet writes the summary, then sends the report, which takes minutes if the server is silent, and only then saves
    # it. So a report that is older than the summary is that of an earlier run.
    def copy_run(summary, pid, usual_tags)
      report = newest(REPORT)
      if summary && (report.nil? || changed_at(summary) > changed_at(report))
        # The previous result stays until the new one is complete.
        return if alive?(pid) && File.exist?("#{@out}/#{SUMMARY}")

        report = nil
      end
      # Parsing takes a second for 20,000 resources, so a change of a lock does not repeat it.
      files = [usual_tags, fingerprint([summary, report].compact)]
      return if files == @copied

      @copied = files
      text = summary && read(summary, SUMMARY_BYTES)
      run = text && Run.new(text, report_texts(report))
      run = refuse(summary, 'it has no time of a last run; the next run of Puppet fixes it') if run && !run.time?
      publish_run(run, usual_tags)
    end

    # A partial run leaves the result of the last whole one in place, also after a reboot.
    def publish_run(run, usual_tags)
      partial = run && partial?(run, usual_tags)
      prepare_for_agent("#{@out}/partial") if partial
      { 'changed_resources' => run&.resources, SUMMARY => run&.summary }.each do |name, text|
        publish("partial/#{name}", partial ? text : nil)
        publish(name, partial ? read("#{@kept}/#{name}", SUMMARY_BYTES) : text)
        publish(name, text, @kept) unless partial
      end
      remember(run, usual_tags) if run && !partial
    end

    # On a machine whose runs have all had tags, as from cron, these are its whole runs.
    def partial?(run, usual_tags)
      run.other_manifest?(usual_rank) || (run.tagged?(usual_tags) && status("#{@kept}/untagged")) ||
        (run.noop? && recent? && status("#{@kept}/unfinished"))
    end

    def remember(run, usual_tags)
      publish('untagged', '', @kept) unless run.tagged?(usual_tags) || run.noop?
      publish('rank', run.rank.to_s, @kept) if run.rank.positive?
      publish('unfinished', run.unfinished? ? '' : nil, @kept)
    end

    def usual_rank
      rank = read("#{@kept}/rank", 1).to_i
      recent? ? rank : [rank, 1].min
    end

    def recent?
      Time.now - changed_at("#{@kept}/#{SUMMARY}") < MOVED
    end

    def report_texts(path)
      texts = path && open_plain(path) do |file|
        next [file.read(file.size) || ''] if file.size <= REPORT_BYTES

        [file.read(REPORT_BYTES), file.pread(REPORT_END_BYTES, file.size - REPORT_END_BYTES).lines.drop(1).grep(/\A\w+: /).join]
      end
      texts || []
    end

    # The lock of a process that exists is preferred.
    def locking_process
      pids = paths(RUN_LOCK).map { |path| read(path, PID_BYTES).to_s[/\A(\d+)\n?\z/, 1] }.compact
      pids.find { |pid| alive?(pid) } || pids.last
    end

    def alive?(pid)
      pid && File.directory?("/proc/#{pid}")
    end

    # Runs are disabled even if the reason cannot be copied.
    def disabled
      path = newest(DISABLED) or return
      text = read(path, DISABLED_BYTES).to_s.delete("\x00-\x1f\x7f")
      return "#{text}\n" if text.match?(%r{\A\{("disabled_message": ?("([^"\\]|\\["\\/bfnrtu])*"|null))?\}\z})

      %({"disabled_message":"(the reason is in #{DISABLED}, but cannot be shown here)"}\n)
    end

    # A host that has changed its packages has two; the last run tells which is in use.
    def configuration(summary)
      return @conf if @conf
      return DEBIAN_CONF if summary&.start_with?('/var/cache/puppet/')

      summary&.start_with?('/opt/puppetlabs/') || File.exist?(ALL_IN_ONE_CONF) ? ALL_IN_ONE_CONF : DEBIAN_CONF
    end

    def fingerprint(files)
      files.map { |path| status(path)&.then { |found| [found.ino, found.size, found.mtime, found.ctime] } }
    end

    def paths(name)
      @directories.map { |directory| "#{directory}/#{name}" }
    end

    def newest(name)
      paths(name).select { |path| plain?(path) }.max_by { |path| changed_at(path) }
    end

    def changed_at(path)
      status(path)&.mtime || Time.at(0)
    end

    def status(path)
      File.lstat(path)
    rescue SystemCallError
      nil
    end

    def plain?(path, quiet: false)
      found = status(path)
      refuse(path, "it is a #{found.ftype}; Puppet writes a plain file") if found && !found.file? && !quiet
      found&.file?
    end

    # The file may have been replaced since it was tested.
    def open_plain(path)
      File.open(path, File::RDONLY | File::NOFOLLOW | File::NONBLOCK) { |file| yield file if file.stat.file? }
    rescue SystemCallError, EOFError
      nil
    end

    def read(path, bytes, quiet: false)
      text = open_plain(path) { |file| file.read(bytes + 1) || +'' } if plain?(path, quiet: quiet)
      return text&.force_encoding('UTF-8')&.scrub if text.to_s.bytesize <= bytes

      refuse(path, "it has more than #{bytes} bytes; remove it, and Puppet creates it again") unless quiet
    end

    def refuse(path, why)
      warn "puppet-state: file refused file=#{path} why=#{why}"
    end

    # Replaces a file atomically, or removes it. An unchanged file stays, so that processes that watch it are not notified.
    def publish(name, text, directory = @out)
      path = "#{directory}/#{name}"
      return if text&.b == (File.binread(path) if File.exist?(path))
      return File.delete(path) unless text

      File.binwrite("#{directory}/.next", text)
      File.chown(nil, @group, "#{directory}/.next")
      File.rename("#{directory}/.next", path)
    end

    def prepare_for_agent(directory)
      prepare(directory, 0o750, 'remove it')
      File.chown(nil, @group, directory)
      File.chmod(0o750, directory)
    end

    # In a directory that others can write, they could misuse what root writes.
    def prepare(directory, mode, remedy)
      begin
        Dir.mkdir(directory)
        File.chmod(mode, directory)
      rescue Errno::EEXIST
        nil
      end
      found = File.lstat(directory)
      return if found.directory? && found.owned? && found.mode.nobits?(0o022)

      abort "puppet-state: not written directory=#{directory} why=users other than root can write to it; #{remedy}"
    end
  end
end

File.umask(0o027)
abort "puppet-state: unknown argument: #{ARGV.first}; the only option is --follow" unless (ARGV - ['--follow']).empty?
state = Discovery::PuppetState.new(ENV.to_h)
ARGV.empty? ? state.copy : state.follow
