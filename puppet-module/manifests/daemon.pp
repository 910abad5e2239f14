# @summary Manages the agent's service and the drop-ins of its unit.
#
# Before Puppet's service provider starts or restarts a unit, it reloads systemd if systemd reports
# that the unit changed. systemd of Debian 12 does not report a new directory of drop-ins, so an
# `exec` reloads systemd, too.
#
# @api private
class discovery::daemon {
  $drop_ins = "/etc/systemd/system/${discovery::service_name}.service.d"
  $config_file = "${discovery::config_dir}/${discovery::config_name}"
  $text = discovery::places(
    $discovery::config_dir,
    $discovery::config_name,
    $discovery::config['data_dir'],
    $discovery::hardened,
    $discovery::snapshots_dir,
    $discovery::config.get('audit.path') |$_error| { undef },
  )

  # Without the fact, as in a catalog that is compiled by hand, the package uses the usual directories.
  if $discovery::packaged and 'ssldir' in $discovery::host {
    contain discovery::puppet_files
    if $discovery::chosen['manage_service'] {
      Class['discovery::puppet_files'] -> Service[$discovery::service_name]
    }
  }

  $proxy_file = '/etc/default/discovery-proxy'
  $proxy = $discovery::proxy.then |$url| { $url.unwrap }
  if $proxy =~ NotUndef {
    unless $discovery::has_unit {
      fail('discovery: proxy needs the systemd unit of the package: remove it, and set http_proxy and https_proxy for the agent')
    }
    # A data type's error would quote the password.
    unless $proxy =~ /\Ahttp:\/\/([\w.~%!&*+,;=:-]+@)?([\w.-]+|\[[\h:]+\])(:\d{1,5})?\/?\z/ {
      fail('discovery: proxy is not a URL: write http://HOST:PORT or http://USER:PASSWORD@HOST:PORT, with a percent-encoded password')
    }
    file { $proxy_file:
      ensure  => file,
      owner   => 'root',
      group   => 'root',
      mode    => '0600',
      content => Sensitive("http_proxy='${proxy}'\nhttps_proxy='${proxy}'\nno_proxy='${discovery::no_proxy.join(',')}'\n"),
    }
  } elsif $discovery::has_unit {
    file { $proxy_file: ensure => absent }
  }

  $contents = {
    "${drop_ins}/hardened.conf"      => if $discovery::hardened {
      { 'ensure' => 'link', 'target' => '/usr/share/discovery/hardened.conf' }
    },
    "${drop_ins}/protected-key.conf" => if $discovery::protects_key {
      { 'ensure' => 'link', 'target' => '/usr/share/discovery/protected-key.conf' }
    },
    "${drop_ins}/places.conf"        => if $text { { 'ensure' => 'file', 'content' => $text, 'mode' => '0644' } },
  }
  $has_drop_ins = $discovery::packaged or $discovery::hardened
  if $has_drop_ins {
    if $contents.any |$_path, $wanted| { $wanted } {
      discovery::directory { $drop_ins:
        before => File[$contents.keys],
      }
      discovery::default_directory($drop_ins)
      exec { 'discovery: systemd reads new units':
        command     => '/usr/bin/systemctl daemon-reload',
        onlyif      => '/usr/bin/test -d /run/systemd/system',
        refreshonly => true,
        subscribe   => File[$contents.keys],
      }
      if $discovery::chosen['manage_service'] {
        Exec['discovery: systemd reads new units'] -> Service[$discovery::service_name]
      }
    }
    $contents.each |$path, $wanted| {
      file { $path:
        owner => 'root',
        group => 'root',
        *     => $wanted.lest || { { 'ensure' => 'absent' } },
      }
    }
  }

  $restarts = $discovery::chosen['manage_service'] and $discovery::restart_on_change
  unless $discovery::state_dirs.empty or ($discovery::chosen['manage_service'] and $discovery::service_ensure == 'stopped') {
    discovery_fallback { $config_file:
      directories => $discovery::state_dirs,
      domains     => discovery::domains($discovery::config),
      enabled     => $discovery::falls_back,
      attempt     => if $restarts { 'made' },
      notify      => if $restarts { Service[$discovery::service_name] },
    }
  }

  if $discovery::chosen['manage_service'] {
    # Puppet often refreshes several servers at the same time. They restart one by one, and a run waits
    # for its turn for a minute at most; after that, systemd completes the restart.
    $restart = if $discovery::packaged { discovery::restart($discovery::command, $discovery::service_name, $discovery::config) }
    service { $discovery::service_name:
      ensure => $discovery::service_ensure,
      enable => $discovery::service_enable,
      *      => { 'restart' => $restart }.discovery::without_undef,
    }

    $unit_files = [if $has_drop_ins { File[$contents.keys] }, if $discovery::has_unit { File[$proxy_file] }] - [undef]
    $unit_files -> Service[$discovery::service_name]
    if $discovery::restart_on_change {
      $package = if $discovery::packaged { Package[$discovery::package_name] }
      $user = if $discovery::extra_groups { User['discovery'] }
      # With another certname, a client agent starts as a new machine.
      $certname = if $discovery::uses_puppet_certificate { File["${discovery::certificates}/certname"] }
      $inputs = [$unit_files, File[$config_file], $package, $user, $certname] - [undef]
      $inputs ~> Service[$discovery::service_name]
    }
  }
}
