# frozen_string_literal: true

require 'json'
require_relative 'agent'

module PuppetX
  module Discovery
    # The key/value store, as one token sees it in one Puppet run. Every change is a check-and-set with the
    # index that the run has read. Failures raise Puppet::Error.
    #
    # @api private
    class Store
      # Bytes of the JSON of a folder that is purged.
      PURGE_LIMIT = 64 << 20

      # Deletions in one transaction. Even the longest keys then stay below the 512 KiB of a request.
      BATCH = 64

      ANONYMOUS_TOKEN = '00000000-0000-0000-0000-000000000002'

      # `bytes` is binary, `flags` a string of digits.
      Entry = Struct.new(:key, :bytes, :flags, :version, :locked) do
        def inspect
          key
        end
      end

      def initialize(agent)
        @agent = agent
        @folders = {}
      end

      # Returns the entry of a key; nil if there is none.
      #
      # @param folder a folder with this key, which is then read once for all its keys
      def entry(key, folder = nil)
        entries, filtered = folder && @folders.fetch(folder) { @folders[folder] = try_folder(folder) }
        return entries[key] if entries && (entries.key?(key) || !(filtered || anonymous?))

        answer = @agent.request('GET', path(key), [200, 403, 404])
        return entries_of(answer)[key] unless answer.status == 403

        # The refusal of a write proposes the policy that the resource needs. No key has this version.
        @agent.request('PUT', "#{path(key)}?cas=#{(2**63) - 1}", [200], body: '')
        raise @agent.denial(answer.body)
      end

      # @param old the entry that the run has read, or nil
      def write(key, old, bytes, flags)
        refuse_git_key(key)
        return if change('PUT', "#{path(key)}?cas=#{old ? old.version : 0}&flags=#{flags}", bytes)

        # Another node may have written the same, or an earlier attempt whose answer was lost.
        now = entry(key)
        raise conflict(key) unless now && now.bytes == bytes && now.flags == flags
      end

      def delete(old)
        refuse_git_key(old.key)
        raise conflict(old.key) unless change('DELETE', "#{path(old.key)}?cas=#{old.version}") || entry(old.key).nil?
      end

      # Returns the entries of a folder that the block selects, without locked keys and the folders of Git sources.
      def purgeable(folder)
        answer = @agent.request('GET', "#{path(folder)}?recurse", [200, 404], limit: PURGE_LIMIT)
        raise @agent.denial("to some keys of #{folder}, so nothing is purged") if answer.filtered?

        if anonymous?
          raise @agent.error("may hide keys from a client without a token, so nothing is purged in #{folder}: " \
                             "set 'token' or 'token_file'")
        end
        source = git_source(folder)
        raise Puppet::Error, "#{folder} belongs to the Git source #{source}, so nothing is purged: delete files in Git instead" if source

        entries_of(answer).values.select { |entry| !entry.locked && yield(entry.key) && !git_source(entry.key) }
      end

      def delete_all(entries)
        entries.each_slice(BATCH).with_index do |batch, number|
          operations = batch.map { |entry| { 'KV' => { 'Verb' => 'delete-cas', 'Key' => entry.key, 'Index' => entry.version } } }
          answer = @agent.request('PUT', '/v1/txn', [200, 409], body: JSON.generate(operations))
          raise refusal(@agent.json(answer)['Errors'].first, batch) if answer.status == 409
        rescue Puppet::Error => e
          raise Puppet::Error, "#{number * BATCH} of #{entries.size} keys are purged; #{e.message}"
        end
      end

      private

      def path(key)
        "/v1/kv/#{Agent.escape(key)}"
      end

      # Returns the entries and whether they are filtered; nil if the keys must be read one by one.
      def try_folder(folder)
        answer = @agent.request('GET', "#{path(folder)}?recurse", [200, 403, 404])
        [entries_of(answer), answer.filtered?] unless answer.status == 403
      rescue Agent::TooLong
        nil
      end

      def entries_of(answer)
        list = answer.status == 404 ? [] : @agent.json(answer)
        raise @agent.unexpected unless answer.indexed? && list.is_a?(Array)

        list.to_h do |json|
          key, value, flags, index, session = json.values_at('Key', 'Value', 'Flags', 'ModifyIndex', 'Session')
          [key, Entry.new(key, value.to_s.unpack1('m'), flags.to_s, index, !session.to_s.empty?)]
        end
      end

      # Returns whether the check-and-set has succeeded.
      def change(method, path, body = nil)
        @agent.json(@agent.request(method, path, [200], body: body)) == true
      end

      def conflict(key)
        Puppet::Error.new("another client has changed #{key} since this run read it, so the key stays as it is: " \
                          'run Puppet again, or stop that client')
      end

      def refusal(fault, batch)
        return conflict(batch[fault['OpIndex']].key) if fault['What'].end_with?('index is stale')

        fault['What'].start_with?('Permission denied') ? @agent.denial(fault['What']) : @agent.error("refused (#{fault['What']})")
      end

      # Answers for the anonymous token are filtered without a mark.
      def anonymous?
        return @anonymous if defined?(@anonymous)

        answer = @agent.request('GET', '/v1/acl/token/self', [200, 401, 403, 404])
        @anonymous = answer.status == 200 && @agent.json(answer)['AccessorID'] == ANONYMOUS_TOKEN
      end

      # Puppet and the source would undo each other's changes for ever. Other keys of its folder are free.
      def refuse_git_key(key)
        source = git_source(key)
        newest = source && git_history(key)&.fetch('Versions')&.first
        return if newest.nil? || newest['Deleted']

        raise Puppet::Error, "#{key} belongs to the Git source #{source}: change #{newest['File']} in Git, or exclude it from the source"
      end

      # Returns the name of the source whose folder has the key. The status lacks sources with keys that the
      # client may not read; the history needs only the permission for this key.
      def git_source(key)
        @git ||= @agent.request('GET', '/v1/git/status', [200, 403, 404])
        @sources ||= @git.status == 200 ? @agent.json(@git) : []
        source = @sources.find { |each| key.start_with?(each['Prefix']) }
        return source['Name'] if source

        git_history(key)&.fetch('Source') if @git.status == 403 || @git.filtered? || anonymous?
      end

      def git_history(key)
        answer = @agent.request('GET', "/v1/git/history/#{Agent.escape(key)}?limit=1", [200, 404])
        @agent.json(answer) if answer.status == 200
      end
    end
  end
end
