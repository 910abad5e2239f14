# @summary Returns the keys of the configuration that follow from the certnames of the servers.
#
# @api private
#
# @param servers
#   The certnames of the servers.
#
# @param certname
#   The certname of this node.
#
# @param explicit
#   The keys that the manifest sets itself.
#
# @return [Hash[String[1], Any]]
#   `retry_join` and `server`; on a server also `bootstrap_expect`, which the agent refuses elsewhere.
#
# @example
#   discovery::of_servers(['a.lan'], 'web.lan', {}) # => { 'retry_join' => ['a.lan'], 'server' => false }
function discovery::of_servers(
  Array[String[1]]     $servers,
  Optional[String[1]]  $certname,
  Hash[String[1], Any] $explicit,
) >> Hash[String[1], Any] {
  $is_listed = $certname in $servers
  $expects = $is_listed and $explicit['server'] != false and $explicit['bootstrap'] != true
  $keys = { 'retry_join' => $servers, 'server' => $is_listed, 'bootstrap_expect' => if $expects { $servers.size } }
  $keys.discovery::without_undef
}
