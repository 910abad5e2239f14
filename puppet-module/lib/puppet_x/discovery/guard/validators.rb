# frozen_string_literal: true

require_relative 'validators/command'
require_relative 'validators/postgresql'
require_relative 'validators/start_command'

module PuppetX
  module Discovery
    class Guard
      # Asks a program whether it could start with the configuration on disk. A reload by a signal does not tell.
      #
      # The program, its files and its user are those of the service's next start. They never come from the list of
      # processes, because any user can give a process any name and arguments.
      #
      # @api private
      module Validators
        # There is no verdict on the configuration, or on a part of it.
        class Unproved < StandardError; end

        # One program's validation, which may be repeated.
        class Validator
          attr_reader :name

          # @return [String, nil] why the last call had no verdict
          attr_reader :unproved

          def initialize(name, &validation)
            @name = name
            @validation = validation
          end

          # @return [String, nil] the program's complaint
          def call
            @unproved = nil
            @validation.call
          rescue StandardError => e
            @unproved = e.message
            nil
          end
        end

        # The names of the executables.
        PROGRAMS = {
          'nginx' => /\A(nginx(-debug)?|openresty)\z/,
          'Apache' => /\A(apache2?ctl(-.+)?|apache2|httpd)\z/,
          'HAProxy' => /\Ahaproxy(-systemd-wrapper)?\z/,
          'PostgreSQL' => /\A(postgres|postmaster|pg_ctl|pg_ctlcluster)\z/
        }.freeze

        class << self
          # Starts no process.
          #
          # @param root the directory that contains the units of systemd and Debian's clusters of PostgreSQL
          # @return [Validator, nil] nil for an unknown program, and for one that is not meant to run
          def for(service, root: '/')
            name = program(StartCommand.of(service, root)) unless service.should(:ensure) == :stopped
            # The run may change how the service starts.
            Validator.new(name) { validate(StartCommand.of(service, root), root) } if name
          rescue StandardError => e
            Puppet.debug("The start command of #{service} is unknown: #{e.message}")
            nil
          end

          # The name leaves out the arguments, which may be secret.
          def command(argv, seconds: Command::SECONDS)
            words = Array(argv).map(&:to_s)
            Validator.new(words.first.to_s) { Command.new(words).run(seconds).complaint }
          end

          private

          def program(start)
            PROGRAMS.keys.find { |name| PROGRAMS[name].match?(start.name) } if start
          end

          def validate(start, root)
            case program(start)
            when 'nginx' then start.with(start.path, '-t', '-q', *start.options('-c', '-p', '-g', '-e')).complaint
            when 'Apache' then start.with(start.path, '-t', *start.options('-f', '-d', '-D', '-C', '-c')).complaint
            when 'HAProxy' then haproxy(start).complaint
            when 'PostgreSQL' then Postgresql.complaint(start, root)
            else raise Unproved, 'the service no longer starts a known program'
            end
          end

          def haproxy(start)
            files = start.argv.drop_while { |word| word != '--' }
            options = start.options('-f', '-C', '-L') + (start.argv & %w[-dr -dW])
            start.with(start.path.delete_suffix('-systemd-wrapper'), '-c', *options, *files)
          end
        end
      end
    end
  end
end
