# frozen_string_literal: true

require 'digest'
require 'fileutils'
require 'json'
require_relative 'core/state'

module PuppetX
  module Discovery
    class Guard
      # Keeps the {State} in Puppet's `statedir`. Only one run at a time has it. What grows with the catalog has a file of its
      # own, which a run writes at its end.
      #
      # @api private
      class StateFile
        attr_reader :state

        def initialize(directory)
          @directory = directory
          @path = File.join(directory, 'discovery_guard.json')
          @markers = []
          @busy = !lock
          @resources_path = File.join(directory, 'discovery_guard.resources')
          stored = read(@path)
          # Versions up to 0.5.0 have one file. After a run of theirs, the other one is out of date.
          @released = stored.key?('guarded') || stored.key?('purgeable')
          @written = @released ? {} : { @path => JSON.generate(stored), @resources_path => read(@resources_path) }
          @state = State.new(stored.merge(@written.fetch(@resources_path, {})))
        end

        # Whether another run has the state.
        def busy?
          @busy
        end

        # Returns when a catalog was first applied, and notes that time for a new one. The cache does not tell it,
        # because Puppet writes that file again in each run.
        def first_run_of(uuid, time)
          path = File.join(@directory, 'discovery_guard.catalog')
          known, since = File.exist?(path) ? File.read(path).split : []
          return Time.at(since.to_f) if uuid && known == uuid

          File.write(path, "#{uuid} #{time.to_f}\n") if uuid && !busy?
          time
        rescue SystemCallError
          time
        end

        # Takes over the restarts that version 0.3.0 has postponed.
        def import_markers(instance)
          instance.manages.each do |ref|
            marker = File.join(@directory, "discovery-restart-#{Digest::SHA256.hexdigest(ref)[0, 16]}")
            next unless File.exist?(marker)

            @markers << marker
            state.refreshes[ref] = state.held[ref] = [instance.id]
            state.asked.replace(state.asked | [instance.id])
          end
        end

        # Takes over the execs that version 0.6.0 has applied. Its digests lack the command, so each exec would count as
        # changed, and one that runs every time would drain all machines. The stored words tell whether the command is the same.
        def import_execs(resources)
          same = resources.select do |resource|
            digest, words = state.applied[resource.key] if resource.type == :exec
            digest && digest == resource.digest_without_command && words.unpack1('m').unpack('N*') == resource.words
          end
          # A copy, because `write` compares the table with what was read.
          state.applied = state.applied.merge(same.to_h { |exec| [exec.key, [exec.digest, state.applied.dig(exec.key, 1)]] })
        end

        # Stores what a run that is killed must not lose. Of the held resources, that is only whether there are any.
        def save
          urgent = JSON.generate(state.to_stored.merge('held' => state.held.empty?))
          write(resources: @released) unless urgent == @urgent
          @urgent = urgent
        end

        def write(resources: true)
          return if busy?

          tables = { 'guarded' => state.guarded, 'applied' => state.applied }
          replace(@resources_path, tables) { JSON.generate(tables) } if resources
          JSON.generate(state.to_stored).then { |text| replace(@path, text) { text } }
          @released = false
          FileUtils.rm_f(@markers.slice!(0..))
        rescue SystemCallError => e
          # A full disk must not keep a repair out. The agent still knows which turns are open.
          Puppet.warn_once(:discovery, :guard_state, "#{@path} cannot be written, so a refresh may get lost: #{e.message}", nil, nil)
        end

        def close
          @lock&.close
        end

        private

        def lock
          FileUtils.mkdir_p(@directory)
          @lock = File.open("#{@path}.lock", File::RDWR | File::CREAT, 0o600)
          @lock.flock(File::LOCK_EX | File::LOCK_NB)
        rescue SystemCallError
          # `save` says what is wrong with the directory.
          true
        end

        def read(path)
          stored = File.exist?(path) ? JSON.parse(File.read(path, encoding: 'UTF-8')) : {}
          stored.is_a?(Hash) ? stored : raise(JSON::ParserError, 'it is not a JSON object')
        rescue JSON::ParserError, SystemCallError => e
          Puppet.warning("#{path} cannot be read, and is written anew; a refresh that was held may be lost: #{e.message[0, 100]}")
          {}
        end

        def replace(path, content)
          return if @written[path] == content

          Puppet::FileSystem.replace_file(Puppet::FileSystem.pathname(path), 0o600) { |file| file.write(yield) && file.fsync }
          @written[path] = content
        end
      end
    end
  end
end
