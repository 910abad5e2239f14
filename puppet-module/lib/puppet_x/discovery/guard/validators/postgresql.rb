# frozen_string_literal: true

require 'shellwords'
require_relative 'command'

module PuppetX
  module Discovery
    class Guard
      module Validators
        # Validates postgresql.conf and pg_hba.conf of one cluster. Its user can write all its files, so only processes of
        # that user read them.
        #
        # @api private
        class Postgresql
          # The view reads the file on disk. A rule that has a type and an error, such as `hostssl` without TLS, stops no start.
          HBA_ERRORS = <<~SQL
            SELECT 'pg_hba.conf: line ' || line_number || ': ' || coalesce(error, 'invalid rule')
              FROM pg_catalog.pg_hba_file_rules WHERE type IS NULL
            UNION ALL SELECT 'pg_hba.conf: no rules' WHERE NOT EXISTS (SELECT FROM pg_catalog.pg_hba_file_rules)
            LIMIT 3
          SQL

          # The status of psql.
          NO_CONNECTION = 2

          class << self
            def complaint(start, root)
              servers = start.name == 'pg_ctlcluster' ? debian_servers(start, root) : [server(start)]
              unproved = Unproved.new('no cluster was found') if servers.empty?
              servers.each do |server|
                complaint = new(server).complaint
                return complaint if complaint
              rescue Unproved => e
                unproved = e
              end
              raise unproved if unproved
            end

            private

            def server(start)
              return start unless start.name == 'pg_ctl'

              directory = start.options('-D', '--pgdata').last
              options = start.options('-o', '--options').each_slice(2).flat_map { |_, text| text.shellsplit }
              start.with(start.path.sub(/pg_ctl\z/, 'postgres'), *(['-D', directory] if directory), *options)
            end

            # The cluster that the command names, or else those that start at boot.
            def debian_servers(start, root)
              named = start.argv.drop(1).join(' ').match(%r{(?:\A| )(\d[\d.]*)[-/ ](\S+)})&.captures&.join('/')
              base = File.join(root, 'etc/postgresql')
              (named ? [named] : Dir.glob('*/*', base: base).sort).grep(%r{\A\d[\d.]*/}).filter_map do |cluster|
                directory = "#{base}/#{cluster}"
                path = "/usr/lib/postgresql/#{cluster[/[\d.]+/]}/bin/postgres"
                next unless File.executable?(path) && File.exist?("#{directory}/postgresql.conf")

                server = Command.new([path, '-D', directory], user: owner(directory))
                server if named || server.with('grep', '-Eq', '^ *(manual|disabled)', "#{directory}/start.conf").result.status != 0
              end
            end

            # The user postgres can create links here, which must not select another user.
            def owner(directory)
              uid = File.lstat(directory).uid
              uid.zero? || File.symlink?(File.dirname(directory)) ? 'postgres' : uid.to_s
            end
          end

          def initialize(server)
            @server = server
          end

          def complaint
            raise Unproved, "the cluster's user is unknown" if @server.root?

            # To print one setting, the server parses all. It does so beside a running one, too.
            parsed = @server.with(@server.path, '-C', 'data_directory', *@server.argv.drop(1)).result
            parsed.complaint || hba_complaint(parsed.output[%r{^/.*}])
          end

          private

          # Only a running server parses pg_hba.conf. It keeps its rules if the new ones are invalid, so a login that is newly
          # refused is no complaint.
          def hba_complaint(data_directory)
            answer = query(data_directory)
            return answer.output.scan(/^pg_hba\.conf: .*/).join('; ').then { |text| text unless text.empty? } unless answer.complaint
            return answer.complaint if answer.status != NO_CONNECTION && answer.output.include?('hba.conf')

            raise Unproved, "pg_hba.conf was not read: #{answer.complaint}"
          end

          # The file has the port and socket of the running server, while the configuration may have new ones.
          def query(data_directory)
            port, socket = @server.with('sed', '-n', '4,5p', "#{data_directory}/postmaster.pid").result.output.lines(chomp: true)
            raise Unproved, 'pg_hba.conf was not read: the server has no Unix socket open' unless socket&.start_with?('/', '@')

            @server.with(@server.path.sub(/\w+\z/, 'psql'), '-XAtw', '-h', socket, '-p', port, '-d', 'postgres', '-c', HBA_ERRORS).result
          end
        end
      end
    end
  end
end
