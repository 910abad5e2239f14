# frozen_string_literal: true

require 'io/wait'
require 'rbconfig'
require 'socket'

# The real `apply-templates`, started as by its socket unit, with all its directories below one.
class HelperProcess
  SCRIPT = File.expand_path('../../../../../../agent/features/templates/src/main/helper/apply-templates', __dir__)

  # Ruby starts several times faster without RubyGems.
  RUBY = [RbConfig.ruby, '--disable-gems'].freeze

  # In seconds, far above the duration of a round on a busy machine.
  TIME_LIMIT = 60

  # How long it waits for a reload before it goes on, in seconds.
  attr_writer :reload_wait

  def initialize(home, configuration)
    @home = home
    @configuration = configuration
    File.write("#{home}/discovery", "#!/bin/sh\ncd '#{home}' && exec #{RUBY.join(' ')} '#{__dir__}/plan.rb' \"$@\"\n", perm: 0o755)
    @listener = UNIXServer.new("#{home}/socket")
  end

  # Wakes the helper as the agent does, and returns when it waits again or has ended. The block runs whenever it sleeps.
  def round
    start unless running?
    UNIXSocket.new(@listener.path).close
    while (pause = next_pause) == 'sleep'
      yield if block_given?
      @pauses.puts
    end
    reap unless pause
  end

  # Returns after a round that the helper has begun by itself.
  def own_round
    next_pause
  end

  # Starts `install-template` on the same host.
  def installer
    IO.popen([environment, *RUBY, File.expand_path('../install-template', SCRIPT)], 'r+')
  end

  def running?
    !@pid.nil?
  end

  def kill
    return unless running?

    Process.kill(:KILL, @pid)
    reap
  end

  def close
    kill
    @listener.close
  end

  private

  # A unit has no locale. Only root can write to /run, and not every file system has O_TMPFILE.
  def environment
    { 'DISCOVERY_COMMAND' => "#{@home}/discovery", 'DISCOVERY_DEFAULTS' => "#{@home}/defaults",
      'DISCOVERY_RENDERED_DIR' => "#{@home}/rendered", 'DISCOVERY_TEMPLATE_STATE_DIR' => "#{@home}/state",
      'DISCOVERY_TEMPLATE_SOCKET' => "#{@home}/wakeups",
      'DISCOVERY_SCRATCH_DIR' => '/dev/shm', 'DISCOVERY_RELOAD_WAIT' => (@reload_wait || TIME_LIMIT).to_s }
  end

  def start
    @pauses, theirs = UNIXSocket.pair
    @pid = spawn(environment, *RUBY, "-r#{__dir__}/pauses", SCRIPT, *@configuration,
                 3 => @listener, 4 => theirs, %i[out err] => ["#{@home}/log", 'a'], unsetenv_others: true, umask: 0o077)
    theirs.close
    next_pause || reap
  end

  # Returns nil if the helper has ended.
  def next_pause
    raise "the helper hangs: #{log}" unless @pauses.wait_readable(TIME_LIMIT)

    @pauses.gets(chomp: true)
  end

  def reap
    status = Process.wait2(@pid).last
    @pid = nil
    @pauses.close
    raise "the helper has crashed: #{log}" if status.exitstatus&.positive?
  end

  def log
    File.read("#{@home}/log", encoding: 'UTF-8')
  end
end
