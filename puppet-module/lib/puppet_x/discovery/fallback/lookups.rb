# frozen_string_literal: true

require 'resolv'

module PuppetX
  module Discovery
    class Fallback
      # Looks names up as the machine's programs and the next run of Puppet do.
      #
      # @api private
      class Lookups
        FAILURES = {
          resolver: "the machine's resolver did not reach the agent's DNS",
          puppet: 'the machine did not resolve the name of its Puppet server'
        }.freeze
        TIMEOUT_SECONDS = 3
        SETTINGS = %w[server server_list use_srv_records srv_domain].freeze

        def initialize(domains)
          @domains = domains
          @settings = {}
        end

        # The keys of FAILURES that do not apply now.
        def working
          # A random address of 198.18.0.0/16 is in no cache, and no resolver filters it as private.
          forwarded = @domains.map { |domain| look_up("c612#{Random.bytes(2).unpack1('H*')}.addr.#{domain}.") }
          puppet = puppet?
          [(:resolver if forwarded.any?(&:value)), (:puppet if puppet)].compact
        end

        # The settings by which Puppet finds its server, for the agent.
        def servers
          settings.slice(*SETTINGS).map { |name, value| "#{name}=#{value}\n" }.join
        end

        private

        def puppet?
          listed = settings['server_list'].to_s.split(',').map { |entry| entry.strip.sub(/:\d+\z/, '') }
          hosts = listed.empty? ? [settings['server'].to_s] : listed
          hosts.reject(&:empty?).map { |host| look_up(host) }.any?(&:value) || srv_records?
        end

        # Ruby cannot cancel a look-up of its own.
        def look_up(name)
          Thread.new { system('timeout', TIMEOUT_SECONDS.to_s, 'getent', 'ahosts', '--', name, %i[out err] => File::NULL) }
        end

        def srv_records?
          settings['use_srv_records'] == 'true' && Resolv::DNS.open do |dns|
            dns.timeouts = TIMEOUT_SECONDS
            dns.getresources("_x-puppet._tcp.#{settings['srv_domain']}.", Resolv::DNS::Resource::IN::SRV).any?
          end
        end

        # Those of this process may come from its command line, or from before a change of puppet.conf.
        def settings
          @settings[File.file?(Puppet[:config]) && File.binread(Puppet[:config])] ||= begin
            path = { 'PATH' => "#{ENV.fetch('PATH', '/usr/bin')}:/opt/puppetlabs/bin" }
            line = ['puppet', 'config', 'print', *SETTINGS, '--section', 'agent', '--config', Puppet[:config]]
            IO.popen(path, line, err: File::NULL, &:read).scan(/^(\w+) = (.*)$/).to_h
          rescue SystemCallError
            {}
          end
        end
      end
    end
  end
end
