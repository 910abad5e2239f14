# frozen_string_literal: true

require 'facter'
require 'puppet/version'

# The facts of the nodes in the specs. None of them comes from the machine that runs the specs.
module Facts
  PUPPET_7 = Puppet.version.start_with?('7.')

  # Only agents of Puppet 7 send these.
  LEGACY = {
    'fqdn' => 'puppetmaster.example.lan', 'hostname' => 'puppetmaster', 'domain' => 'example.lan',
    'ipaddress' => '192.0.2.21', 'ipaddress6' => '2001:db8::21', 'osfamily' => 'Debian',
    'operatingsystem' => 'Debian', 'operatingsystemmajrelease' => '12'
  }.freeze

  DEFAULT = {
    'kernel' => 'Linux',
    'os' => { 'family' => 'Debian', 'name' => 'Debian', 'release' => { 'major' => '12' } },
    'networking' => { 'fqdn' => 'puppetmaster.example.lan', 'hostname' => 'puppetmaster', 'domain' => 'example.lan', 'ip' => '192.0.2.21' }
  }.merge(LEGACY).freeze

  # The fact `os` by system and major release, such as 'Rocky 9'.
  HOSTS = JSON.parse(File.read(File.expand_path('../fixtures/hosts.json', __dir__))).fetch('hosts').freeze

  # Returns the systems of metadata.json, as keys of HOSTS.
  def self.supported_hosts
    metadata = JSON.parse(File.read(File.expand_path('../../metadata.json', __dir__)))
    metadata.fetch('operatingsystem_support').flat_map do |system|
      system.fetch('operatingsystemrelease').map { |release| "#{system.fetch('operatingsystem')} #{release}" }
    end
  end

  # Removes the legacy facts that rspec-puppet gives to nodes of every version.
  module OfVersion
    def facts_hash(node)
      PUPPET_7 ? super : super.reject { |name, _| LEGACY.key?(name) }
    end
  end

  # Replaces the resolution of Facter, which would examine the machine and ask the metadata address of a cloud. Only
  # Puppet's settings and providers get these answers; a catalog has the facts of its node.
  module Fixed
    def value(name)
      DEFAULT.dig(*name.to_s.split('.'))
    end

    def fact(name)
      Struct.new(:value).new(value(name))
    end
    alias [] fact

    def to_hash
      DEFAULT
    end

    def resolve(_arguments)
      DEFAULT
    end

    %i[add clear reset search search_external loadfacts].each { |name| define_method(name) { |*| nil } }
  end
  Facter.singleton_class.prepend(Fixed)
end
