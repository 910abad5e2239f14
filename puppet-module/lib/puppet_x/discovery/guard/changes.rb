# frozen_string_literal: true

require 'digest'
require 'securerandom'
require 'socket'

module PuppetX
  module Discovery
    class Guard
      # What a run has changed in one turn.
      #
      # @api private
      class Changes
        # As many as the servers keep.
        MOST_NAMES = 32

        def initialize
          @texts = {}
          @names = []
        end

        # @param param the property that changes; nil for a refresh
        def add(resource, param)
          @names |= [resource.label] if @names.size < MOST_NAMES
          # The digest leaves the machine, so a secret must not be part of it.
          secret = resource.puppet.parameters.values.any? { |one| one.sensitive || one.value.to_s.b.include?('Sensitive [') }
          text = secret ? SecureRandom.hex : [resource.ref, resource.declaration, wanted(param)].map { |part| part.to_s.b }.join("\n")
          @texts[[resource.ref, param&.name]] = Digest::SHA256.hexdigest(text.gsub(own_names, '*'))
        end

        attr_reader :names

        # Equal on machines that get the same changes, apart from their own names and addresses. A machine whose digest
        # no other one has proved counts as the first of a rollout.
        def digest
          Digest::SHA256.hexdigest(@texts.values.sort.join)[0, 8]
        end

        private

        # The machine's names cannot be replaced in the checksum of a content.
        def wanted(param)
          param && ((param.respond_to?(:actual_content) && param.actual_content) || param.should_to_s(param.should))
        end

        def own_names
          @own_names ||= begin
            hosts = [Puppet[:certname], Socket.gethostname].flat_map { |name| [name, name[/\A[^.]*/]] }
            all = (hosts + Socket.ip_address_list.map(&:ip_address)).reject(&:empty?).uniq
            /\b#{Regexp.union(all.sort_by { |name| -name.size })}\b/
          end
        end
      end
    end
  end
end
