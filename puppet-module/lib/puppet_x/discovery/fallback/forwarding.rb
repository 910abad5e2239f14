# frozen_string_literal: true

require 'fileutils'

module PuppetX
  module Discovery
    class Fallback
      # The files of `discovery::forwarder` in a catalog and on the disk.
      #
      # @api private
      class Forwarding
        # What a file resource will write; nil if it removes the file, or if its content is deferred.
        def self.content(file)
          text = file&.parameter(:content)&.actual_content
          text.b if text.is_a?(String) && file.should(:ensure) != :absent
        end

        # The look-ups that follow show whether a command has worked.
        def self.shell(command)
          return unless command

          environment = { 'PATH' => '/usr/sbin:/usr/bin:/sbin:/bin' }
          Puppet::Util::Execution.execute(['/bin/sh', '-c', command], failonfail: false, custom_environment: environment)
        end

        def initialize(catalog)
          @parts = catalog.resources.select { |resource| resource.type == :discovery_forwarding_undo }
          @wanted = @parts.flat_map { |part| Array(part[:paths]) }.to_h { |path| [path, Forwarding.content(catalog.resource(:file, path))] }
        end

        # The wanted contents by path, without the files to remove: the catalog has those only while they exist.
        def contents
          @wanted.compact
        end

        def wanted?
          contents.any?
        end

        def include?(resource)
          (resource.type == :exec && resource.tagged?('discovery::forwarding')) || (resource.type == :file && @wanted.key?(resource[:path]))
        end

        def changes?
          read.transform_values { |file| file&.first } != @wanted
        end

        # Content, mode, owner and group by path; nil for a missing file.
        def read
          @wanted.keys.to_h do |path|
            stat = File.stat(path) if File.file?(path)
            [path, stat && [File.binread(path), stat.mode & 0o777, stat.uid, stat.gid]]
          end
        end

        # Takes a result of {#read}.
        def restore(files)
          present = read
          @parts.each do |part|
            own = files.slice(*Array(part[:paths]))
            next if own <= present

            Forwarding.shell(part[:stop])
            own.each { |path, file| write(path, file) }
            Forwarding.shell(part[:start])
          end
        end

        private

        def write(path, file)
          return FileUtils.rm_f(path) unless file

          FileUtils.mkdir_p(File.dirname(path), mode: 0o755)
          Files.replace(path, *file)
        end
      end
    end
  end
end
