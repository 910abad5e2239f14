# frozen_string_literal: true

require 'open3'
require 'tmpdir'

module PuppetX
  module Discovery
    # Validates many files with one process, in place of their own `validate_cmd`. A file keeps that command
    # if there is no verdict on it. This starts at the first write, because the run may install the command.
    #
    # @api private
    class Validation
      def initialize(command, catalog)
        @command = command
        pattern = /'#{Regexp.escape(command)}' validate ([a-z -]+) '%'/
        files = catalog.resources.select { |resource| resource.type == :file }
        @groups = files.group_by { |file| file[:validate_cmd].to_s[pattern, 1] }.select { |options, _| options }
      end

      def install
        validation = self
        @groups.each do |options, files|
          files.each do |file|
            file.define_singleton_method(:write) do |*arguments|
              command = self[:validate_cmd]
              delete(:validate_cmd) if validation.accepts?(options, self)
              super(*arguments)
            ensure
              # It is part of the digest of a guarded change.
              self[:validate_cmd] = command
            end
          end
        end
      end

      # Raises if the file is refused.
      def accepts?(options, file)
        @batches ||= @groups.to_h { |words, files| [words, Thread.new(changed(files)) { |contents| verdicts(words, contents) }] }
        problems = @batches[options].value[content(file)]
        return !problems.nil? unless problems&.any?

        raise Puppet::Error, "'#{@command}' validate #{options} returned 1: #{problems.map { |text| "#{file[:path]}:#{text}" }.join("\n")}"
      end

      private

      # Nil for a deferred content that is not evaluated yet.
      def content(file)
        text = file.parameter(:content)&.actual_content
        text.b if text.is_a?(String)
      end

      def changed(files)
        files.reject { |file| File.file?(file[:path]) && File.binread(file[:path]) == content(file) }.filter_map { |file| content(file) }
      rescue SystemCallError
        []
      end

      # The problems by content.
      def verdicts(options, contents)
        return {} if contents.size < 2

        # Only its owner can enter the directory.
        Dir.mktmpdir('discovery-validation') do |directory|
          copies = contents.each_with_index.to_h { |text, number| ["#{directory}/#{number}.json", text] }
          copies.each { |path, text| File.binwrite(path, text) }
          validate(options, copies.keys).transform_keys { |path| copies[path] }
        end
      rescue StandardError
        # Such as a missing command or a full disk.
        {}
      end

      # Only a success proves that a file is valid, so a failure is repeated without the files that it names.
      def validate(options, paths)
        output, status = Open3.capture2e(@command, 'validate', '--quiet', *options.split, *paths, binmode: true)
        return paths.to_h { |path| [path, []] } if status.success?

        refused = status.exitstatus == 1 ? problems_by_path(output, paths) : {}
        others = paths.reject { |path| output.include?(path.b) }
        others.size.between?(2, paths.size - 1) ? refused.merge(validate(options, others)) : refused
      end

      def problems_by_path(output, paths)
        lines = output.dup.force_encoding(Encoding::UTF_8).scrub.lines(chomp: true)
        found = paths.to_h { |path| [path, lines.filter_map { |line| line.delete_prefix("#{path}:") if line.start_with?("#{path}:") }] }
        found.reject { |_, problems| problems.empty? }
      end
    end
  end
end
