# @summary Returns the command that restarts the agent once the other servers have a quorum without it.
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
#   A value for the attribute `restart` of a `service` resource.
#
# @example
#   discovery::restart('/usr/bin/discovery', 'discovery', { 'client_addr' => '192.0.2.1' })
function discovery::restart(
  Discovery::Quotable_path $command,
  String[1]                $unit,
  Hash[String[1], Any]     $config,
) >> String[1] {
  # Without HTTP the command cannot ask the agent, and it does not restart a running server.
  $where = discovery::http_address($config).then |$address| { " -http-addr='${address}'" }
  "'${command}' restart -safe -wait=1m -unit='${unit}'${where}"
}
