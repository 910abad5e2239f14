# @summary Takes the agent out of its cluster, and removes what the class `discovery` has added.
#
# Everything depends on the agent's leave, so a server that the others need for a quorum stays complete.
#
# @api private
class discovery::removal {
  $dir = $discovery::config_dir
  $unit = $discovery::service_name
  $leave = 'discovery: the agent leaves its cluster'

  $dependency = discovery::puppet_dependency($facts.get('discovery_puppet', {}), $discovery::config)
  # Without files of discovery::forwarder, the answers may come from the agent of another machine.
  $kinds = $facts.get('discovery_resolvers.forwarding', [])
  # Only the removal fails, because the same catalog may give Puppet another name. `puppet apply` needs no server.
  $permitted = if $dependency and ! $kinds.empty and $discovery::falls_back and $trusted['authenticated'] != 'local' {
    $check = 'discovery: Puppet finds its server without the agent'
    $otherwise = 'To remove the agent all the same, set config_fallback to false'
    $files = $kinds.map |$kind| { discovery::forwarding_files($kind, [], '127.0.0.1', 53).keys }.flatten
    # A name may be in /etc/hosts, or in a domain that is forwarded to another program, such as Consul.
    $other_ways = $facts['discovery_puppet']['servers'].reduce([]) |$ways, $host| {
      $top_label = $host.split('[.]')[-1]
      $ways + [['getent', '-s', 'files', 'hosts', '--', $host], ['sh', '-c', 'grep -qiwF -- "$@"; [ $? = 1 ]', 'sh', $top_label] + $files]
    }
    exec { $check:
      command     => ['sh', '-c', 'echo "$REFUSAL"; exit 1'],
      environment => ["REFUSAL=ensure => absent is refused, because this node would get no further catalog. ${dependency}. ${otherwise}"],
      unless      => $other_ways,
      path        => ['/usr/bin', '/bin'],
      logoutput   => 'on_failure',
    }
    [Exec[$check]]
  } else {
    if $dependency {
      discovery::warn("discovery: after ensure => absent, this node may get no further catalog. ${dependency}")
    }
    []
  }

  $stopped = if $discovery::chosen['manage_service'] {
    exec { $leave:
      command  => discovery::leave($discovery::command, $unit, $discovery::config),
      onlyif   => "systemctl --quiet is-active '${unit}'",
      provider => 'shell',
      path     => ['/usr/bin', '/bin'],
      require  => $permitted,
    }
    # The package disables its units itself.
    service { $unit:
      ensure  => stopped,
      enable  => unless $discovery::packaged { false },
      require => Exec[$leave],
    }
    [Service[$unit]]
  } else {
    $permitted
  }

  $removed = if $discovery::packaged {
    # Debian's package deletes /var/lib/discovery when it is purged.
    package { $discovery::package_name:
      ensure  => if $discovery::purge_data and $facts.get('os.family') == 'Debian' { 'purged' } else { 'absent' },
      require => $stopped,
    }
    [Package[$discovery::package_name]]
  } else {
    $stopped
  }

  # The catalog may have lost discovery::forwarder, and another program may want the port.
  if 'servfail' in $kinds {
    exec { 'discovery: the DNS port is released':
      command => 'systemctl stop discovery-servfail.service',
      onlyif  => 'systemctl -q is-active discovery-servfail.service',
      path    => ['/usr/bin', '/bin'],
      require => $removed,
    }
  }

  if $discovery::repository {
    contain discovery::repository
    $removed -> Class['discovery::repository']
  }

  # The copy of Puppet's key must not stay.
  if $discovery::uses_puppet_certificate or $discovery::has_unused_certificates {
    contain discovery::certificates_removal
    $removed -> Class['discovery::certificates_removal']
  }

  $drop_ins = ['hardened', 'places', 'protected-key'].map |$file| { "/etc/systemd/system/${unit}.service.d/${file}.conf" }
  $of_package = [
    '/etc/default/discovery-proxy',
    '/etc/default/discovery-puppet',
    '/etc/systemd/system/discovery-puppet.path.d/puppet.conf',
    '/etc/systemd/system/discovery-tls.path.d/puppet.conf',
    '/etc/systemd/system/discovery-templates.service.d/places.conf',
    '/var/cache/discovery',
    '/var/lib/discovery-templates',
  ]
  $paths = [
    "${dir}/${discovery::config_name}",
    if $discovery::purge_config_dir { "${dir}/puppet.d" },
    if $discovery::packaged or $dir == '/etc/discovery' { '/etc/discovery/status-fact' },
    if $discovery::packaged or $discovery::hardened { $drop_ins },
    if $discovery::packaged { $of_package },
    if $discovery::purge_data { $discovery::config['data_dir'] },
  ]
  file { $paths.flatten.filter |$path| { $path =~ NotUndef }:
    ensure  => absent,
    force   => true,
    backup  => false,
    require => $removed,
  }
}
