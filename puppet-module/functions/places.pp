# @summary Returns the drop-in that adapts the package's unit to other directories.
#
# @api private
#
# @param config_dir
#   The directory of the configuration and the definitions.
#
# @param config_name
#   The name of the configuration file in `config_dir`.
#
# @param data_dir
#   The directory of the agent's state, if it is configured.
#
# @param hardened
#   Whether the unit may write only to the directories of the package.
#
# @param snapshots_dir
#   The directory of the agent's snapshots, if it keeps any.
#
# @param audit_file
#   The file of the audit log, if it is configured.
#
# @return [Optional[String[1]]]
#   The text of the drop-in; undef if the unit already fits.
#
# @example
#   discovery::places('/etc/discovery', 'agent.json', '/var/lib/discovery', true) # => undef
#   discovery::places('/srv/discovery', 'agent.json', undef, false)
function discovery::places(
  Discovery::Quotable_path $config_dir,
  String[1] $config_name,
  Optional[Discovery::Absolute_path] $data_dir,
  Boolean $hardened,
  Optional[Discovery::Absolute_path] $snapshots_dir = undef,
  Optional[String] $audit_file = undef,
) >> Optional[String[1]] {
  $file = "${config_dir}/${config_name}"
  $arguments = "-config-file '${file}' -config-dir '${config_dir}/puppet.d' -config-dir '${config_dir}/conf.d'"
  $start = $file ? {
    /\A\/etc\/discovery\/agent\.json\z/ => [],
    default                             => [
      '[Unit]',
      'ConditionPathExists=',
      "ConditionPathExists=${file}",
      '[Service]',
      "ExecStartPre=+-/usr/bin/discovery unpack-cache '${file}' '${config_dir}/puppet.d' '${config_dir}/conf.d' \$DISCOVERY_OPTS",
      'ExecStart=',
      "ExecStart=/usr/bin/discovery agent ${arguments} \$DISCOVERY_OPTS",
    ],
  }
  $audit_dir = $audit_file ? {
    /\A(\/.+)\/[^\/]+\z/ => $1,
    default              => undef,
  }
  $writable = { 'data_dir' => $data_dir, 'snapshots.directory' => $snapshots_dir, 'audit.path' => $audit_dir }.filter |$_key, $dir| {
    $hardened and $dir !~ Variant[Undef, Pattern[/\A\/var\/lib\/discovery(-snapshots)?\z/]]
  }
  $paths = $writable.map |$key, $dir| {
    if $dir !~ Discovery::Quotable_path {
      fail("discovery: ${key} is ${dir}, which cannot be quoted in a systemd unit: use a path without quotation marks, \\, \$ and %")
    }
    "ReadWritePaths='-${dir}'"
  }
  $lines = if $paths.empty { $start } else { $start + ['[Service]'] + $paths }
  unless $lines.empty {
    (['# From Puppet, class discovery: what is elsewhere than the unit has it.'] + $lines + ['']).join("\n")
  }
}
