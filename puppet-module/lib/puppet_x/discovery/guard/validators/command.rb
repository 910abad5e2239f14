# frozen_string_literal: true

require 'etc'
require 'io/wait'

module PuppetX
  module Discovery
    class Guard
      module Validators
        # A command with its user, environment and directory. Unlike Puppet's `execute`, it limits time and output.
        #
        # @api private
        class Command
          # A web server with thousands of certificates needs a good part of this.
          SECONDS = 120

          # A complaint is part of a notification. The end is kept, because errors follow warnings.
          OUTPUT_BYTES = 800

          # A child of the command may keep the pipe open, so the end of the output is not awaited.
          POLL_SECONDS = 0.05

          PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

          # The status of a shell for a command that it cannot run.
          NOT_RUN = 127

          Result = Struct.new(:status, :output) do
            def complaint
              return if status&.zero?

              text = output.gsub(/[[:cntrl:][:space:]]+/, ' ').strip
              return text unless text.empty?

              status ? "it ended with status #{status} and no message" : 'it was ended by a signal'
            end
          end

          attr_reader :argv

          def initialize(argv, user: nil, group: nil, environment: {}, directory: nil)
            @argv = argv
            @user = user
            @group = group
            @environment = environment
            @directory = directory || '/'
          end

          def path
            argv.first.to_s
          end

          def name
            File.basename(path)
          end

          # Another command with the same user, environment and directory.
          def with(*words)
            Command.new(words, user: @user, group: @group, environment: @environment, directory: @directory)
          end

          # The options of these names, each followed by its value.
          def options(*names)
            words = argv.drop(1)
            found = []
            while (word = words.shift)
              option = names.find { |each| word.start_with?(each) }
              found.push(option, word == option ? words.shift.to_s : word.delete_prefix(option).delete_prefix('=')) if option
            end
            found
          end

          def root?
            (account&.uid || Process.euid).zero?
          end

          def complaint
            result.complaint
          end

          # Raises if the program is not installed, which says nothing about its configuration.
          def result
            run(SECONDS).tap { |result| raise Unproved, result.complaint if result.status == NOT_RUN }
          end

          def run(seconds)
            IO.pipe do |reader, writer|
              child = Process.detach(fork { execute(writer) })
              writer.close
              output = read(reader, child, now + seconds)
              output ? Result.new(child.value.exitstatus, output) : Result.new(nil, "#{name} did not end within #{seconds} seconds")
            ensure
              kill(child.pid) if child&.alive?
            end
          end

          private

          def account
            return unless @user

            @user.match?(/\A\d+\z/) ? Etc.getpwuid(@user.to_i) : Etc.getpwnam(@user)
          end

          def execute(output)
            Process.setsid
            change_user(account) if @user && account.uid != Process.euid
            environment = { 'PATH' => [ENV.fetch('PATH', nil), PATH].compact.join(':'), 'LC_ALL' => 'C' }.merge(@environment)
            exec(environment, [path, path], *argv.drop(1), in: File::NULL, %i[out err] => output, chdir: @directory, close_others: true)
          rescue StandardError => e
            output.write("#{path} cannot be run: #{e.message}")
          ensure
            exit!(NOT_RUN)
          end

          # The option `uid` of `spawn` would leave root's groups to the process.
          def change_user(user)
            gid = @group ? Integer(@group, 10, exception: false) || Etc.getgrnam(@group).gid : user.gid
            Process.initgroups(user.name, gid)
            Process::GID.change_privilege(gid)
            Process::UID.change_privilege(user.uid)
            ENV.replace('HOME' => user.dir, 'USER' => user.name)
          end

          # Returns nil at the deadline.
          def read(reader, child, deadline)
            output = ''.b
            while now < deadline
              ended = !child.alive?
              part = reader.read_nonblock(65_536, exception: false)
              next output = (output << part)[-OUTPUT_BYTES..] || output if part.is_a?(String)
              return output.force_encoding(Encoding::UTF_8).scrub('?') if ended

              part ? reader.wait_readable(POLL_SECONDS) : child.join(POLL_SECONDS)
            end
          end

          # The process has no group of its own in its first moments.
          def kill(pid)
            [pid, -pid].each do |target|
              Process.kill(:KILL, target)
            rescue Errno::ESRCH
              # It has just ended.
            end
          end

          def now
            Process.clock_gettime(Process::CLOCK_MONOTONIC)
          end
        end
      end
    end
  end
end
