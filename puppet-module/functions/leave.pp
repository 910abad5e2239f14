# @summary Returns the shell command with which a running agent leaves its cluster.
#
# The command asks only the process of the unit, because Consul may answer at the same address. It fails for a
# server that it cannot ask, or that the others need for a quorum. A client agent also leaves when it is stopped.
#
# @api private
#
# @param command
#   The path of the agent's command.
#
# @param unit
#   The name of the agent's unit.
#
# @param config
#   The agent's configuration, which contains its HTTP address.
#
# @return [String[1]]
#   The `command` of an `exec` resource.
#
# @example
#   discovery::leave('/usr/bin/discovery', 'discovery', { 'ports' => { 'http' => 8501 } })
function discovery::leave(
  Discovery::Quotable_path $command,
  String[1]                $unit,
  Hash[String[1], Any]     $config,
) >> String[1] {
  $address = discovery::http_address($config).lest || { '127.0.0.1:8500' }
  $options = "-token=local -http-addr='${address}'"
  $show = "systemctl show --value '${unit}' --property"
  $remedy = 'keep its ports and addresses declared in the Puppet class, or run: discovery leave -http-addr=ADDRESS'
  @("SHELL"/L$)
    if '${command}' info ${options} | grep -qx "[[:space:]]*pid = \$(${show}=MainPID)"; then \
    '${command}' leave ${options}; \
    elif ! ${show}=StatusText | grep -q '^client'; then \
    echo 'discovery: this server does not answer at ${address}, so it cannot leave its cluster: ${remedy}'; exit 1; \
    fi
    |-SHELL
}
