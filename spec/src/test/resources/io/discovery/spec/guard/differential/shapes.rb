# frozen_string_literal: true

# The ways in which Forge modules and profiles relate resources to a program. Each public method declares one part of a
# Manifest in its current version. The state that results depends only on that version, not on the earlier ones.
#
# The modules that were read: puppet-nginx, puppet-redis, puppet-systemd, puppet-letsencrypt, puppet-nftables, and
# puppetlabs-apache, -haproxy, -postgresql, -docker, -apt, -concat and -firewall.
module Shapes
  JOINING = %i[shared_certificate backend].freeze

  # nginx: a file of the module's own. In the layouts of systemd and docker, this is the unit.
  def configuration
    settings[program][:unit] = version
  end

  # nginx: one virtual host replaces another in a purged directory.
  def virtual_host
    declare config, purged("etc/#{program}/sites", "notify => #{service}")
    define "#{program}::site", file("etc/#{program}/sites/${title}", "notify => #{service}")
    declare place, "#{program}::site { 'site#{version}': }"
  end

  # nginx: a collector makes tagged files notify a test, which the service only requires.
  def collected_check
    declare place, file(etc, "tag => #{id}, notify => #{service}")
    declare config, "File <| tag == #{id} |> ~> #{refreshed("copy #{etc} #{var}")} -> #{service}"
  end

  # apache: a module is enabled by a link, and disabled again.
  def link
    state = version.even? ? "link, target => '#{path(var)}'" : 'absent'
    declare place, "#{file(var)} -> file { '#{path(etc)}': ensure => #{state} } ~> #{service}", "File['#{path(var)}'] ~> #{service}"
  end

  # haproxy and concat: the members of a backend come and go as fragments.
  def fragments
    declare config, "concat { '#{path(etc)}': } ~> #{service}", fragment(id, etc, 'global')
    (version % 3).times { |number| declare place, fragment("#{id}_#{number}", etc, "#{program}_member#{number}") }
  end

  # postgresql: a rule only reloads, by an exec after the service.
  def reload
    declare "#{namespace}::reload", refreshed("reload #{program}", "onlyif => 'running #{program}', require => #{service}")
    declare place, file(etc, "notify => Class['#{namespace}::reload']")
  end

  # postgresql: a role is set once the service runs.
  def role
    declare place, "#{service} -> anchor { '#{id}': } -> #{fetch(var)}"
  end

  # redis: Puppet manages a template, and a refresh copies it to the file that the program rewrites.
  def copied_configuration
    declare place, "#{file(var)} ~> #{refreshed("copy #{var} #{etc}")} ~> #{service}"
  end

  # systemd: the drop-ins of all programs notify one daemon-reload, which the services require.
  def drop_in
    declare 'systemd::reload', "exec { 'daemon-reload': command => 'copy etc/*/drop_in var/shared/units', refreshonly => true }"
    declare place, file("etc/#{program}/drop_in", "notify => [Exec['daemon-reload'], #{service}]"), "Exec['daemon-reload'] -> #{service}"
  end

  # apt: the sources of all programs notify one update, which precedes their packages.
  def upgrade
    declare 'apt::update', "exec { 'update': command => 'copy var/*/source var/shared/lists', refreshonly => true }"
    declare place, file("var/#{program}/source", "notify => Class['apt::update']")
    release = "#{port_of(program, 0)}.#{version}"
    declare "#{program}::install", "Class['apt::update'] -> package { '#{program}': ensure => '#{release}' } ~> #{service}"
  end

  # apt: an update in every run.
  def unconditional
    declare place, "exec { '#{id}': command => 'true' } -> #{file(etc)} ~> #{service}"
  end

  # letsencrypt: an exec whose condition depends on the outside, so the catalog stays the same.
  def certificate
    declare place, "#{fetch(etc)} ~> #{service}"
  end

  # The same without a condition, once a day.
  def renewal
    outside[id] = version
    declare place, "exec { '#{id}': command => 'copy outside/#{id} #{etc}', schedule => daily } ~> #{service}"
  end

  # firewall: the port moves together with its rule.
  def port
    declare place, "firewall { '#{program}': ensure => present, dport => '#{move_port}' }"
  end

  # firewall: the rule has the port in its name, and the old one is purged.
  def port_with_purge
    declare 'profile::firewall', "resources { 'firewall': purge => true }"
    declare place, "firewall { '#{program} #{move_port}': ensure => present, dport => '#{move_port}' }"
  end

  # nftables: all rules are fragments of one file, which is tested, copied and loaded.
  def port_in_ruleset
    declare 'nftables', "concat { '#{path('var/shared/rules')}': } ~> exec { 'test rules': command => 'true', refreshonly => true }",
            "-> file { '#{path('etc/shared/rules')}': source => '#{path('var/shared/rules')}' }",
            "~> service { 'nftables': name => 'shared', ensure => running }"
    define 'nftables::simplerule($dport)', fragment('rule ${title}', 'var/shared/rules', 'tcp dport ${dport} accept')
    declare place, "nftables::simplerule { '#{program}': dport => #{move_port} }"
  end

  # The remaining shapes are those of profiles. This file needs no refresh.
  def page
    declare place, file(var)
  end

  # It fails if another machine has done it meanwhile.
  def migration
    outside["#{program}.schema"] = version
    files = "outside/#{program}.schema var/#{program}/schema"
    declare place, "exec { '#{id}': command => 'migrate #{files}', unless => 'same #{files}' } -> #{service}"
  end

  # Another program is told about each restart.
  def subscriber
    declare place, "#{file(etc)} ~> #{service}"
    declare 'monitoring', "#{service} ~> #{refreshed("copy #{etc} #{var}")}"
  end

  # An unguarded change notifies something that has to wait for the service.
  def refresh_after_service
    declare 'monitoring', "#{file(base)} ~> #{refreshed("copy #{base} #{var}", "require => #{service}")}"
  end

  def renamed_instance
    settings[program][:id] = "#{program}-#{version}"
  end

  def shared_certificate
    [program, other].each { |name| declare 'tls', "#{refreshed("copy var/shared/#{id} etc/#{name}/#{id}")} ~> Service['#{name}']" }
    declare 'tls', "#{file("var/shared/#{id}")} ~> Exec <| tag == #{id} |>"
  end

  def backend
    declare place, "Service['#{other}'] -> #{file(etc)} ~> #{service}"
  end

  # php-fpm: the name of a socket is all that two programs have in common.
  def socket
    pair("/run/#{program}#{version}.sock")
  end

  # They have no word in common, but the front end needs the back end.
  def protocol
    pair(version)
    declare place, "Service['#{program}_back'] -> #{service}"
  end

  # Another class replaces the directory that the program serves.
  def document_root
    (2..8).each { |one| declare 'releases', "file { '#{path(var)}.#{one}': ensure => #{one == version ? 'file' : 'absent'} }" }
    declare config, file(etc, "notify => #{service}", content: path("#{var}.#{version}"))
  end

  # No check sees it, and `manages` does not list it.
  def worker
    declare "profile::#{program}", "#{file("etc/#{program}_worker/#{id}")} ~> service { '#{program}_worker': ensure => running }"
  end

  def prerequisite
    declare 'accounts', "#{file(base)} -> #{service}"
  end

  def unrelated
    declare 'profile::base', "#{file(base)} ~> #{refreshed("copy #{base} #{base}.db")}"
  end

  def later_stage
    declare Manifest::LATE, file(base)
  end

  # A key of the program and an unrelated file share a purged directory.
  def shared_directory
    declare 'profile::base', purged('var/keys'), file('var/keys/base', content: 'base')
    declare 'profile::base', file("var/keys/base.#{id}.#{version}")
    declare place, file("var/keys/#{program}.#{version}", "notify => #{service}")
  end
end
