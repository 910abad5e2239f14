# @summary Returns the attributes of an `exec` that reloads the configuration of a running agent.
#
# The module itself does not need it, because the agent applies changed definitions and watches
# without a reload. It is for manifests that change another key that `discovery reload` applies,
# such as `log_level` in a file of `conf.d`. A reload also restores services that are
# declared in files and were deregistered over the API. The command fails while the agent refuses a file.
#
# @param command
#   The path of the agent's command.
#
# @param unit
#   The name of the agent's unit, which is reloaded if `config` has no usable HTTP address.
#
# @param config
#   The agent's configuration, which contains its HTTP address.
#
# @return [Hash[String[1], Any]]
#   Attributes of an `exec` resource.
#
# @example
#   discovery::reload('/usr/bin/discovery', 'discovery', { 'ports' => { 'http' => 8501 } })
function discovery::reload(
  Discovery::Quotable_path $command,
  String[1]                $unit,
  Hash[String[1], Any]     $config,
) >> Hash[String[1], Any] {
  $address = discovery::http_address($config)
  $address ? {
    undef   => {
      'command' => "/usr/bin/systemctl reload '${unit}'",
      'onlyif'  => ['/usr/bin/test -d /run/systemd/system', "/usr/bin/systemctl is-active --quiet '${unit}'"],
    },
    default => {
      'command' => "'${command}' reload -token=local -http-addr='${address}'",
      'onlyif'  => ["/usr/bin/test -x '${command}'", "'${command}' info -token=local -http-addr='${address}'"],
    },
  }
}
