# @summary Manages the agent's configuration file and its directories.
#
# @api private
class discovery::config {
  $dir = $discovery::config_dir
  $chosen = $discovery::chosen

  file {
    default:
      owner => $chosen['owner'],
      group => $chosen['group'],
      mode  => $chosen['directory_mode'],
      ;
    $dir:
      ensure => directory,
      ;
    "${dir}/conf.d":
      ensure => directory,
      ;
    "${dir}/puppet.d":
      ensure  => directory,
      recurse => $discovery::purge_config_dir,
      purge   => $discovery::purge_config_dir,
      force   => $discovery::purge_config_dir,
      # Another Puppet server may have written them; see discovery::puppet_servers.
      ignore  => if $discovery::admits_puppet_servers and ! $discovery::puppet_servers {
        "policy_${discovery::puppet_server_policy}*.json"
      },
      ;
    "${dir}/${discovery::config_name}":
      ensure    => file,
      mode      => $discovery::config_mode,
      content   => $discovery::content,
      show_diff => $discovery::content !~ Sensitive,
      *         => discovery::validation($discovery::validate, $discovery::command, 'configuration'),
      ;
  }

  discovery_definitions { "${dir}/puppet.d": }
  discovery_template_successors { "${dir}/puppet.d": }
  discovery::tag_secret_commands()
  discovery_guard { "${dir}/puppet.d":
    command => $discovery::command,
    options => discovery::agent_address($discovery::config).then |$address| { ["-http-addr=${address}"] },
  }
  discovery_secret_files { $dir: }
  if $discovery::validate {
    discovery_validation { $discovery::command: }
  }

  # The package copies Puppet's key for the agent only if this directory exists and belongs to root.
  if $discovery::uses_puppet_certificate {
    file {
      default:
        owner => if $discovery::packaged { 'root' } else { $chosen['owner'] },
        group => $chosen['group'],
        ;
      $discovery::certificates:
        ensure => directory,
        mode   => '0750',
        ;
      "${discovery::certificates}/certname":
        ensure  => file,
        mode    => '0640',
        content => "${discovery::certname}\n",
        # A clone's agent starts as soon as this file names its certificate, and must not have the original's node name then.
        require => File["${dir}/${discovery::config_name}"],
        ;
    }
    if $discovery::packaged {
      file { "${discovery::certificates}/protect-key":
        ensure  => if $discovery::protects_key { 'file' } else { 'absent' },
        owner   => 'root',
        group   => 'root',
        mode    => '0644',
        content => "While this file exists, only root can read key.pem.\n",
      }
    }
  }

  if $chosen['manage_data_dir'] and !('data_dir' in $discovery::config) {
    fail('discovery: manage_data_dir is true and data_dir is missing: set data_dir')
  }
  $manage_snapshots_dir = $discovery::snapshots_dir ? {
    # The package's unit creates this directory.
    /\A\/var\/lib\/discovery-snapshots\z/ => false,
    default                                 => $discovery::packaged and $discovery::manage_data_dir != false,
  }
  $data_dirs = [if $chosen['manage_data_dir'] { $discovery::config['data_dir'] }, if $manage_snapshots_dir { $discovery::snapshots_dir }]
  file { $data_dirs - [undef]:
    ensure => directory,
    owner  => $chosen['data_owner'],
    group  => $chosen['data_group'],
    mode   => $discovery::data_dir_mode,
  }

  # The fact looks for this file, whatever config_dir is.
  if $discovery::status_fact {
    file { '/etc/discovery/status-fact':
      ensure  => file,
      mode    => '0644',
      content => "While this file exists, Facter reports the fact discovery_status.\n",
    }
  } elsif $discovery::packaged or $dir == '/etc/discovery' {
    file { '/etc/discovery/status-fact': ensure => absent }
  }
}
