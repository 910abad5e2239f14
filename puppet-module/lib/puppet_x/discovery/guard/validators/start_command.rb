# frozen_string_literal: true

require 'shellwords'
require_relative 'command'
require_relative 'systemd_unit'

module PuppetX
  module Discovery
    class Guard
      module Validators
        # Finds the command that starts a `service` resource.
        #
        # @api private
        module StartCommand
          # A package's init script starts the same program as its unit.
          UNIT_PROVIDERS = [nil, :systemd, :debian, :redhat, :init, :service].freeze

          # A shell's text up to the first operator that is not quoted.
          FIRST_COMMAND = /\A(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^'"\\;&|<>\n])*/.freeze

          class << self
            # @return [Command, nil]
            def of(service, root)
              own = (service[:start] || service[:binary])&.then { |text| unwrap(split(text), nil) }
              return own if own && !%w[systemctl service].include?(own.name)
              return unless own || UNIT_PROVIDERS.include?(service[:provider]&.to_sym)

              name = service[:name].delete_suffix('.service')
              unit = SystemdUnit.new(name, root).command
              # Debian's unit starts nothing itself, and stands for all clusters.
              name == 'postgresql' && unit&.name == 'true' ? Command.new(['pg_ctlcluster']) : unit
            rescue ArgumentError
              # The message of Shellwords has the whole line, which may be secret.
              raise Unproved, 'its start command or environment has an unmatched quote'
            end

            private

            def split(text)
              Shellwords.split(text.strip[FIRST_COMMAND])
            end

            # Looks through a shell and a change of the user. Any other form stays unknown, so that a program never gets
            # more privileges than at its start.
            def unwrap(words, user)
              name = File.basename(words.first.to_s)
              rest = words.drop(1).drop_while { |word| %w[- -l].include?(word) }
              return unwrap(split(rest[1]), user) if %w[sh bash].include?(name) && rest[0] == '-c'
              return Command.new(words, user: user) if user
              return unwrap(split(rest[2]), rest[0]) if %w[su runuser].include?(name) && rest[1] == '-c'
              return unwrap(rest.drop(rest[2] == '--' ? 3 : 2), rest[1]) if %w[sudo runuser].include?(name) && rest[0] == '-u'

              Command.new(words)
            end
          end
        end
      end
    end
  end
end
