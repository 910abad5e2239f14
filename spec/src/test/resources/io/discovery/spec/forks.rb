# frozen_string_literal: true

# Runs scripts like `ruby SCRIPT ARGUMENT...`, each in a fork of this process. The libraries are already
# loaded, because loading them takes longer than most scripts run.
#
# usage: ruby forks.rb LIBRARY..., with a line of JSON on standard input for each script
#
# The answer is a line with the exit status of the script, or an empty line if a signal ended it.

require 'json'
require 'timeout'

# In seconds, far above the duration of any script on a busy machine.
TIME_LIMIT = 120

def start(script)
  fork do
    ENV.update(script['environment'])
    Dir.chdir(script['directory'])
    $stdin.reopen(script['input'])
    $stdout.reopen(script['output'], 'w')
    $stderr.reopen($stdout)
    ARGV.replace(script['arguments'])
    $PROGRAM_NAME = script['script']
    load(script['script'])
  end
end

ARGV.each { |library| require library }
# Every run needs these types. Puppet would load them again in each fork.
%i[exec file group user].each { |name| Puppet::Type.type(name) } if defined?(Puppet::Type)

$stdin.each_line do |line|
  pid = start(JSON.parse(line))
  begin
    _, status = Timeout.timeout(TIME_LIMIT) { Process.wait2(pid) }
  rescue Timeout::Error
    Process.kill(:KILL, pid)
    _, status = Process.wait2(pid)
  end
  puts(status.exitstatus)
  $stdout.flush
end
