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

        # A number that is no part of an address or a version. It may be the port to which a rule redirects.
        NUMBER = /(?<![[:alnum:].])\d{1,5}(?![[:alnum:]]|\.\d)/.freeze

        # The types of puppet-firewalld purge before the run begins, where nothing could hold them. With this, they only find
        # the rules then, and purge them when they report that as a change.
        module LatePurge
          def generate
            return super if noop? || @discovery_purged

            begin
              self[:noop] = true
              super
            ensure
              self[:noop] = false
            end
          end

          def discovery_purge
            return if @discovery_purged

            @discovery_purged = true
            generate
          end
        end

        class << self
          def part?(resource)
            RULE_TYPES.match?(resource.type) || resource.containers.any?(MODULES)
          end

          # The ranges of ports whose traffic the resource may decide on.
          def ports(resource)
            return ports_of_lines(resource.changed_lines) if resource.rule_file?
            return [] unless RULE_TYPES.match?(resource.type)

            named = PORT_ATTRIBUTES.flat_map { |name| words(resource.puppet.original_parameters[name]) }
            return (named | resource.declaration.scan(NUMBER)).map { |word| range(word) } if named.any?

            # The guard remembers the rules that a commit removes. Other purged rules come from Docker or from a person.
            resource.purged? ? [] : [ALL]
          end

          def defer_purge(resource)
            resource.extend(LatePurge) if resource.type.start_with?('firewalld_') && resource.respond_to?(:generate)
          end

          private

          def ports_of_lines(lines)
            return [ALL] unless lines

            lines.flatten.flat_map do |line|
              named = line[LINE_PORTS, 1]&.scan(/[^\s,{}()]+/)
              named ? (named | line.scan(NUMBER)).map { |word| range(word) } : [ALL]
            end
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
