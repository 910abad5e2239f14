# @summary Returns the value of `-http-addr` for the agent on this machine.
#
# @api private
#
# @param config
#   The agent's configuration.
#
# @return [Optional[String[1]]]
#   Its HTTP address, or else its Unix socket; undef if it has neither.
#
# @example
#   discovery::agent_address({ 'ports' => { 'http' => 8501 } })
function discovery::agent_address(Hash[String[1], Any] $config) >> Optional[String[1]] {
  discovery::http_address($config).lest || {
    $config.get('addresses.http', '').split(/\s+/).filter |$bound| { $bound =~ /\Aunix:/ }[0]
  }
}
