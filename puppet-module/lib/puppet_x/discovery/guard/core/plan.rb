# frozen_string_literal: true

module PuppetX
  module Discovery
    class Guard
      # Divides a {Commit} into groups of changes that happen together or not at all. It must be made before the first change.
      #
      # @api private
      class Plan
        # The same name in a list of users is no reason to delay the removal of an account.
        ACCOUNT = /\A(?:user|group|ssh_authorized_key)\[/.freeze

        # Changes, and the units whose turns they need.
        class Group
          attr_reader :keys, :units

          # `:begun` after its first change; `:stalled` if it needs a held change
          attr_accessor :progress

          def initialize
            @keys = []
            @units = []
          end
        end

        def initialize(commit, scope, units)
          @commit = commit
          @scope = scope
          @groups = {}
          @changes_at = {}.compare_by_identity
          commit.changed_keys.each { |key| add(key) }
          commit.sharing_words(scope.moved_ports).each { |keys| join(*keys.grep_v(ACCOUNT).select { |key| may_wait?(key) }) }
          changing = units.select { |unit| @groups[unit] && changes(@groups[unit]).any? }
          changing.each { |unit| join_inputs(unit) }
          join_backends(changing)
          nil while units.filter_map { |unit| @groups[unit] }.uniq.any? { |group| join_dependents(group) }
        end

        # The group of a resource's change, and those of these units.
        def groups(resource, units = [])
          [@groups[resource.key] || @groups[resource.origin&.key], *@groups.values_at(*units)].compact.uniq
        end

        # The declared resources that a group may change.
        def changes(group)
          group.keys.flat_map { |key| @commit.resources(key) }.select(&:acts?)
        end

        # The groups that change or restart one of these resources.
        def groups_at(resources)
          resources.flat_map { |resource| @changes_at.fetch(resource, []) }.uniq.map { |key| @groups[key] }.uniq
        end

        # What depends on some changes of these units.
        #
        # @param seen lets several calls share their work: what an earlier one has returned may be left out
        def dependents(changes, units, seen = {}.compare_by_identity)
          # Many programs share one reload of systemd or one update of apt, which each change runs again.
          shared = changes.flat_map(&:targets).uniq.select { |target| target.refresh_only? && @scope.owners(target).empty? }
          direct = follow(changes, seen) { |one| !shared.include?(one) }
          direct | follow(shared, {}) { |one| needs_shared?(one, units) }
        end

        private

        def add(key)
          resources = @commit.resources(key)
          join(key, *(resources.empty? ? @scope.of_last_run(key) : resources.flat_map { |resource| @scope.owners(resource) }))
          return unless may_wait?(key)

          affected = resources.select(&:acts?).flat_map { |one| [one, *one.refreshed.select(&:restarts?)] }
          affected.each { |one| (@changes_at[one] ||= []) << key }
        end

        def may_wait?(key)
          @commit.resources(key).none? { |resource| @scope.exempt?(resource) || @scope.agent?(resource) }
        end

        # Merges the groups of keys and units.
        def join(*members)
          groups = members.map { |member| @groups[member] ||= group_of(member) }.uniq
          largest = groups.max_by { |group| group.keys.size }
          (groups - [largest]).each do |group|
            largest.keys.concat(group.keys)
            largest.units.concat(group.units)
            (group.keys + group.units).each { |member| @groups[member] = largest }
          end
        end

        def group_of(member)
          Group.new.tap { |group| (member.is_a?(String) ? group.keys : group.units) << member }
        end

        # A program reads the files that its configuration names or that a changed file requires, such as the key of a certificate.
        def join_inputs(unit)
          files = @changes_at.keys.select { |one| one.path && @scope.owners(one).empty? }
          own = files.empty? ? [] : @commit.declared.select { |one| @scope.owners(one).include?(unit) }
          named = own.flat_map(&:words) & files.map(&:path_word)
          changed = changes(@groups[unit]).select(&:path)
          join(unit, *files.select { |file| named.include?(file.path_word) || (file.dependents & changed).any? }.map(&:key))
        end

        # A program may be the back end of those that come after it, and of a unit whose profile declares it.
        def join_backends(units)
          @changes_at.each do |service, keys|
            next if service.type != :service || service.firewall? || @scope.owners(service).any?

            later = dependents([service], units)
            fronts = units.select { |unit| (unit.profiles & service.tags).any? || (unit.manages & later.map(&:ref)).any? }
            join(*keys, *fronts, *groups_at(later.select { |one| one.type == :service }).map { |group| group.keys.first })
          end
        end

        # Returns whether the group has grown.
        def join_dependents(group)
          others = groups_at(dependents(changes(group), group.units)) - [group]
          join(group.units.first, *others.map { |other| other.keys.first })
          others.any?
        end

        # A stage only orders its classes, and the agent must be repaired without a turn.
        def follow(sources, seen)
          queue = sources.dup
          found = []
          while (resource = queue.pop)
            resource.dependents.each do |one|
              next if seen.key?(one) || one.ends_stage? || @scope.agent?(one) || !yield(one)

              seen[one] = true
              [queue, found].each { |list| list << one }
            end
          end
          found
        end

        # A new package may come from a held source, and a new service from a held unit file.
        def needs_shared?(resource, units)
          return @commit.changes?(resource) if resource.type == :package
          return false if resource.type == :service && !@commit.changes?(resource)

          resource.relay? || resource.firewall? || (@scope.owners(resource) - units).empty?
        end
      end
    end
  end
end
