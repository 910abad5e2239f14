# @summary Tells the units of the package where Puppet keeps its certificates and its state on this node.
#
# Without this they look in the usual directories of all kinds of Puppet packages, of which some may
# be left over from an earlier installation.
#
# @api private
class discovery::puppet_files {
  $ssl = [$discovery::host['ssldir']].filter |$dir| { $dir =~ NotUndef }
  $state = $discovery::host.get('state_dirs', [])
  $conf = [$facts.get('discovery_puppet.config')].filter |$path| { $path =~ NotUndef }
  $paths = { 'DISCOVERY_PUPPET_SSL' => $ssl, 'DISCOVERY_PUPPET_DIRS' => $state, 'DISCOVERY_PUPPET_CONF' => $conf }
  $variables = $paths.filter |$name, $dirs| {
    # The scripts split the value at blanks and expand patterns in it.
    $unusable = $dirs.filter |$dir| { $dir !~ /\A\/[\w\/.,:@+=-]*\z/ }
    unless $unusable.empty {
      $remedy = "use only letters, digits and _.,:@+=- in the path, or set ${name} in drop-ins of the units"
      discovery::warn("discovery: Puppet's directory ${unusable[0]} cannot be passed to discovery's systemd units: ${remedy}")
    }
    $unusable.empty and ! $dirs.empty
  }
  $watched = {
    'discovery-tls'    => $variables.get('DISCOVERY_PUPPET_SSL', []).map |$dir| { [$dir, "${dir}/certs", "${dir}/private_keys"] }.flatten,
    'discovery-puppet' => $variables.get('DISCOVERY_PUPPET_DIRS', []),
  }
  $header = "# From Puppet, class discovery: the directories of Puppet on this node.\n"
  $reload = 'discovery: the copies follow the directories of Puppet'
  $file = { 'ensure' => 'file', 'owner' => 'root', 'group' => 'root', 'mode' => '0644', 'notify' => Exec[$reload] }

  # There, puppet-certificates deletes what a clone has of its original.
  $data = [$discovery::config['data_dir']].filter |$dir| { $dir =~ Pattern[/\A[^"$`\\\n]+\z/] and $dir != '/var/lib/discovery' }
  $lines = ($variables + { 'DISCOVERY_AGENT_DATA' => $data }).filter |$_name, $dirs| { ! $dirs.empty }

  # Not in config_dir, which may belong to another user: scripts that run as root get these variables.
  file { '/etc/default/discovery-puppet':
    content => ([$header] + $lines.map |$name, $dirs| { "${name}=\"${dirs.join(' ')}\"\n" }).join,
    *       => $file,
  }
  $watched.each |$unit, $dirs| {
    discovery::directory { "/etc/systemd/system/${unit}.path.d": }
    -> file { "/etc/systemd/system/${unit}.path.d/puppet.conf":
      content => ([$header, "[Path]\n"] + $dirs.map |$dir| { "PathChanged=${dir}\n" }).join,
      *       => $file,
    }
  }

  # The agent reads the new copies by itself. Units that an operator has stopped or masked stay so.
  $restarts = $watched.keys.map |$unit| {
    "{ ! systemctl --quiet is-active ${unit}.path || systemctl --no-block restart ${unit}.path ${unit}.service; }"
  }
  exec { $reload:
    command     => (['systemctl daemon-reload'] + $restarts).join(' && '),
    provider    => 'shell',
    path        => ['/usr/bin', '/bin'],
    onlyif      => 'test -d /run/systemd/system',
    refreshonly => true,
  }
}
