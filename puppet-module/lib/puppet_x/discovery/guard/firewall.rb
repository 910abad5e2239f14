# frozen_string_literal: true

require 'socket'

module PuppetX
  module Discovery
    class Guard
      # What the guard knows of the Forge's modules firewall, firewalld, ufw, nftables, ferm and shorewall.
      #
      # @api private
      module Firewall
        RULE_TYPES = /\A(?:firewall|firewallchain|firewalld_\w+|ufw_\w+)\z/.freeze
        MODULES = /\A(?:Class\[)?(?:Firewalld|Ufw|Nftables|Ferm|Shorewall)(?:::|\[|\])/.freeze

        # The attributes that limit a rule to some ports of the destination.
        PORT_ATTRIBUTES = %i[dport port ports to_ports_app service toports].freeze

        # The same in a line of nftables, ferm or iptables.
        LINE_PORTS = /dports?\s+(\{[^}]*\}|\([^)]*\)|\S+)/.freeze
        ALL = (0..65_535).freeze

        class << self
          def part?(resource)
            RULE_TYPES.match?(resource.type) || resource.containers.any?(MODULES)
          end

          # The ranges of ports whose traffic the resource may decide on.
          def ports(resource)
            return ports_of_lines(resource.changed_lines) if resource.rule_file?
            return [] unless RULE_TYPES.match?(resource.type)

            named = PORT_ATTRIBUTES.flat_map { |name| words(resource.puppet.original_parameters[name]) }
            return named.map { |word| range(word) } if named.any?

            # The guard remembers the rules that a commit removes. Other purged rules come from Docker or from a person.
            resource.purged? ? [] : [ALL]
          end

          # The zones and policies of puppet-firewalld purge before the run begins, where nothing could hold them. They do
          # it instead when they report the purge as a change.
          def defer_purges(resource)
            return unless %i[firewalld_zone firewalld_policy].include?(resource.type) && resource.respond_to?(:purge_resource)

            purge = resource.method(:purge_resource)
            rules = []
            resource.define_singleton_method(:purge_resource) { |rule| rules << rule }
            resource.properties.select { |property| property.name.to_s.start_with?('purge_') }.each do |property|
              property.define_singleton_method(:sync) do
                purge.call(rules.shift) until rules.empty?
                super()
              end
            end
          end

          private

          def ports_of_lines(lines)
            return [ALL] unless lines

            lines.flatten.flat_map { |line| line[LINE_PORTS, 1]&.scan(/[^\s,{}()]+/)&.map { |word| range(word) } || [ALL] }
          end

          def words(value)
            [value].flatten.compact.flat_map { |one| one.is_a?(Hash) ? words(one['port'] || '*') : one.to_s.split(',') }
          end

          # A negation or an unknown name may mean any port.
          def range(word)
            low, high = word.strip.match(/\A(\d+)(?:[-:](\d+))?\z/)&.captures || [Socket.getservbyname(word)]
            low.to_i..(high || low).to_i
          rescue SocketError, ArgumentError
            ALL
          end
        end
      end
    end
  end
end
