# frozen_string_literal: true

require 'shellwords'
require_relative 'command'

module PuppetX
  module Discovery
    class Guard
      module Validators
        # Reads a service's unit and drop-ins, as systemd.unit(5) and systemd.service(5) describe them. `systemctl show`
        # would lose the quotes of arguments, and the changes since the last `daemon-reload`.
        #
        # @api private
        class SystemdUnit
          # The first has precedence.
          DIRECTORIES = %w[etc run usr/local/lib usr/lib lib].map { |prefix| "#{prefix}/systemd/system" }.freeze

          # With these, the program has a user or files that exist only inside the unit.
          PRIVATE = %w[DynamicUser RootDirectory RootImage BindPaths LoadCredential LoadCredentialEncrypted].freeze

          # Far more than a unit or a file of variables has.
          FILE_BYTES = 1 << 20

          def initialize(name, root)
            @directories = DIRECTORIES.map { |directory| File.join(root, directory) }
            @name = name
            @settings = Hash.new { |all, key| all[key] = [] }
            files.flat_map { |file| assignments(file) }.each do |key, value|
              value.empty? ? @settings.delete(key) : @settings[key] << specify(value)
            end
          end

          # @return [Command, nil]
          def command
            return if !last('ExecStart') || PRIVATE.any? { |key| ![nil, 'no', 'false'].include?(last(key)) }

            path, *arguments = Shellwords.split(last('ExecStart').sub(/\A[-+!]+/, ''))
            argv = [path, *arguments.flat_map { |word| expand(word) }]
            directory = last('WorkingDirectory')&.delete_prefix('-')
            Command.new(argv, user: last('User'), group: last('Group'), environment: environment, directory: directory)
          end

          private

          def last(key)
            @settings[key].last
          end

          def files
            names = ["#{@name}.service", "#{@name.sub(/@.*/, '@')}.service"]
            unit = names.product(@directories).map { |name, directory| "#{directory}/#{name}" }.find { |path| File.exist?(path) }
            unit ? [unit, *drop_ins(names | aliases(unit))] : []
          end

          # All names of the unit: a drop-in of any of them may set the user.
          def aliases(unit)
            links = @directories.flat_map { |directory| entries(directory, '*.service') }.select { |path| File.identical?(path, unit) }
            links.map { |path| File.basename(path) }.flat_map { |name| [name.sub('@.', "@#{instance}."), name] }
          end

          def drop_ins(names)
            prefixes = names.flat_map { |name| name.size.downto(1).map { |size| name[0, size] }.grep(/\A[^@]+-\z/) }
            places = @directories.product(names + prefixes.map { |prefix| "#{prefix}.service" }) + @directories.product(['service'])
            found = places.flat_map { |directory, name| entries("#{directory}/#{name}.d", '*.conf') }
            found.uniq { |path| File.basename(path) }.sort_by { |path| File.basename(path) }
          end

          def entries(directory, pattern)
            Dir.glob(pattern, base: directory).map { |name| "#{directory}/#{name}" }
          end

          def assignments(file)
            return [] unless File.file?(file)

            text = String.new(File.read(file, FILE_BYTES).to_s, encoding: Encoding::UTF_8).scrub
            text.lines.grep_v(/\A\s*[#;]/).join.gsub("\\\n", ' ').scan(/^[ \t]*(\w+)[ \t]*=(.*)/).map { |key, value| [key, value.strip] }
          end

          def instance
            @name.partition('@').last
          end

          def specify(value)
            value.gsub(/%[iINptE%]/, '%i' => instance, '%I' => instance.tr('-', '/'), '%N' => @name, '%p' => @name.partition('@').first,
                                     '%t' => '/run', '%E' => '/etc', '%%' => '%')
          end

          def environment
            @environment ||= begin
              own = @settings['Environment'].flat_map(&:shellsplit).to_h { |word| word.partition('=').values_at(0, 2) }
              read = @settings['EnvironmentFile'].flat_map { |file| assignments(file.delete_prefix('-')) }
              own.merge(read.to_h.transform_values { |value| value.sub(/\A(["'])(.*)\1\z/, '\2') })
            end
          end

          def expand(word)
            return environment.fetch(word[1..], '').shellsplit if word.match?(/\A\$\w+\z/)

            word.gsub(/\$\{\w+\}/) { |variable| environment.fetch(variable[2..-2], '') }
          end
        end
      end
    end
  end
end
