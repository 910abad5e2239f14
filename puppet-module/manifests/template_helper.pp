# @summary Tells the template helper where to find a configuration that is not at the default path.
#
# @api private
class discovery::template_helper {
  $dir = $discovery::config_dir
  $file = "${dir}/${discovery::config_name}"
  if $discovery::packaged {
    $needed = $file != '/etc/discovery/agent.json'
    $drop_ins = '/etc/systemd/system/discovery-templates.service.d'
    if $needed {
      discovery::directory { $drop_ins: before => File["${drop_ins}/places.conf"] }
    }
    file { "${drop_ins}/places.conf":
      ensure  => if $needed { 'file' } else { 'absent' },
      owner   => 'root',
      group   => 'root',
      mode    => '0644',
      content => @("UNIT"),
        # From Puppet, class discovery.
        [Service]
        ExecStart=
        ExecStart=/usr/libexec/discovery/apply-templates '${file}' '${dir}/puppet.d' '${dir}/conf.d'
        | UNIT
    }
    ~> exec { 'discovery: systemd reads the unit for templates':
      command     => '/usr/bin/systemctl daemon-reload',
      onlyif      => '/usr/bin/test -d /run/systemd/system',
      refreshonly => true,
    }
  }
}
