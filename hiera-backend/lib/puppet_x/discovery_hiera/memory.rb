# frozen_string_literal: true

require 'digest'
require 'fileutils'
require 'json'

module PuppetX
  module Discovery
    # What earlier catalogs have read from one agent, in files below Puppet's vardir: the answers for `on_error: stale`,
    # and the version of each document.
    #
    # Rebuilt servers answer that a document does not exist, and cannot know that it did. Only a reader can tell that
    # from a deletion, which happens in the same cluster and at a higher index than the document had.
    #
    # @api private
    class Memory
      # Documents of removed nodes are never requested again.
      KEPT_SECONDS = 30 * 24 * 3600

      # The version of a document, or that of its absence.
      #
      # @!attribute cluster
      #   nil if the servers do not tell it, as those of 0.6.0 and Consul
      Version = Struct.new(:index, :cluster) do
        def self.of(answer)
          new(answer.head['X-Consul-Index'].to_i, answer.head['X-Discovery-Cluster'])
        end

        def follows?(earlier)
          index >= earlier.index && [cluster, earlier.cluster].compact.uniq.size <= 1
        end
      end

      # @param agent its address and port
      def initialize(agent)
        @agent = agent
      end

      # Returns the stored answer for a path and the time of the latest request with it, or nil.
      def answer(path)
        file = file(path, 'json')
        { answer: read(file)['answer'], at: File.mtime(file) }
      rescue SystemCallError, JSON::ParserError
        nil
      end

      def store_answer(path, answer)
        write(path, 'json', 'answer' => answer)
      rescue SystemCallError => e
        unwritable(file(path, 'json'), e, "'on_error: stale' cannot use this answer")
      end

      # Returns the version in which a document was last seen; nil if it never was, or has been deleted.
      def version(path)
        Version.new(*read(version_file(path)).values_at('index', 'cluster'))
      rescue SystemCallError, JSON::ParserError
        nil
      end

      # @param version [Version, nil] nil if the document has been deleted
      def store_version(path, version)
        version ? write(path, 'seen', version.to_h) : FileUtils.rm_f(version_file(path))
      rescue SystemCallError => e
        unwritable(version_file(path), e, 'a loss of this document would not be noticed')
      end

      def version_file(path)
        file(path, 'seen')
      end

      private

      def file(path, extension)
        File.join(Puppet[:vardir], 'discovery_hiera', "#{Digest::SHA256.hexdigest(@agent + path)}.#{extension}")
      end

      def read(file)
        JSON.parse(File.read(file, encoding: 'UTF-8'))
      end

      def write(path, extension, members)
        file = file(path, extension)
        text = JSON.generate({ 'agent' => @agent, 'path' => path }.merge(members))
        return File.utime(nil, nil, file) if File.exist?(file) && File.read(file, encoding: 'UTF-8') == text

        prepare(File.dirname(file)) unless File.exist?(file)
        Puppet::Util.replace_file(file, 0o600) { |temporary| temporary.write(text) }
        give_to_server(file)
      end

      def unwritable(file, error, consequence)
        Puppet.warning("discovery_hiera: #{file} cannot be written (#{error.class.new.message}), so #{consequence}: " \
                       'give write access to the user that compiles catalogs')
      end

      # Creates the directory, and removes the files that are no longer used.
      def prepare(directory)
        unless File.directory?(directory)
          FileUtils.mkdir_p(directory, mode: 0o700)
          give_to_server(directory)
        end
        oldest = Time.now - KEPT_SECONDS
        Dir.glob(File.join(directory, '*')).each do |file|
          FileUtils.rm_f(file) if File.mtime(file) < oldest
        rescue Errno::ENOENT
          next # A concurrent catalog removed it.
        end
      end

      # Root runs `puppet lookup`, and the Puppet server must be able to replace these files later.
      def give_to_server(file)
        return unless Process.euid.zero?

        owner = File.stat(Puppet[:vardir])
        File.chown(owner.uid, owner.gid, file)
      end
    end
  end
end
