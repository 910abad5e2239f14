# frozen_string_literal: true

module PuppetX
  module Discovery
    class Guard
      # How the catalog differs from what earlier runs have applied. Any other difference to the machine is drift, or comes
      # from outside the catalog.
      #
      # @api private
      class Commit
        # @return [Array] the keys of the resources that are new, changed or removed
        attr_reader :changed_keys

        # Without an earlier catalog, each resource counts as changed.
        def initialize(catalog, state)
          @applied = state.applied.dup
          @declared = catalog.declared.reject { |resource| resource.relay? || resource.type == :notify }.group_by(&:key)
          @changed_keys = (@declared.keys | @applied.keys).reject do |key|
            @applied.dig(key, 0) == digest(key) || resources(key).any?(&:declared_noop?)
          end
          @words = @changed_keys.to_h { |key| [key, resources(key).flat_map(&:words).uniq] }
          @replaces_rule = @changed_keys.any? { |key| key.start_with?('firewalld_') && state.guarded.key?(key) }
        end

        def declared
          @declared.values.flatten
        end

        # The declarations of a key; none for a removed one.
        def resources(key)
          @declared.fetch(key, [])
        end

        def changes?(resource)
          @applied.empty? || @words.key?(resource.key) || @words.key?(resource.origin&.key) || (@replaces_rule && resource.purges_early?)
        end

        # Whether the resource was last applied as absent or stopped.
        def was_off?(resource)
          @applied.dig(resource.key, 1) == ''
        end

        # {Resource#commands}, as they were last applied.
        def commands(resource)
          @applied.dig(resource.key, 2)
        end

        # The sets of keys that gain or lose the same word. A word counts only if it enters or leaves the catalog as a
        # whole, because unrelated resources share words such as `root`.
        #
        # @param ports words that always count
        def sharing_words(ports)
          old = @changed_keys.to_h { |key| [key, applied_words(key)] }
          holders = (ports | rare(difference(old.values.flatten, @words.values.flatten))).to_h { |word| [word, []] }
          @changed_keys.each { |key| difference(old[key], @words[key]).each { |word| holders[word]&.push(key) } }
          holders.values.uniq
        end

        # {State#applied} for the next run.
        #
        # @param pending the keys whose change has not happened
        def applied(pending)
          done = @changed_keys - pending
          entries = done.select { |key| @declared.key?(key) }.to_h { |key| [key, entry(key)] }
          @applied.slice(*(@applied.keys - done)).to_h { |key, entry| [key, without_secret(key, entry)] }.merge(entries)
        end

        private

        def entry(key)
          [digest(key), [@words[key].pack('N*')].pack('m0'), resources(key).first.commands].compact
        end

        # Version 0.6.0 has stored secret commands, too.
        def without_secret(key, entry)
          entry[2] && resources(key).any? { |resource| resource.commands.nil? } ? entry.first(2) : entry
        end

        def digest(key)
          resources(key).map(&:digest).join
        end

        def applied_words(key)
          @applied.dig(key, 1).to_s.unpack1('m').unpack('N*')
        end

        def difference(some, others)
          (some - others) | (others - some)
        end

        def rare(words)
          return [] if words.empty? || @applied.empty?

          words - (@applied.keys - @changed_keys).flat_map { |key| applied_words(key) }
        end
      end
    end
  end
end
