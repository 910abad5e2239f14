# @summary Removes the keys of a check that Consul ignores for its type.
#
# @api private
#
# @param check
#   A check of puppet-consul.
#
# @return [Hash]
#   The check without a `timeout` if it never runs, and without the keys of HTTP and TLS if it uses neither.
#
# @example
#   discovery::consul_check({ 'ttl' => '1m', 'timeout' => '5s' }) # => { 'ttl' => '1m' }
function discovery::consul_check(Hash $check) >> Hash {
  $given = $check.discovery::without_undef
  $ignored = {
    ['timeout']                                       => ['ttl', 'alias_service', 'alias_node'].any |$key| { $key in $given },
    ['method', 'header', 'body', 'disable_redirects'] => ! ('http' in $given),
    ['tls_skip_verify', 'tls_server_name']            => ! ['http', 'tcp', 'grpc', 'h2ping'].any |$key| { $key in $given },
  }
  $given - $ignored.filter |$_keys, $applies| { $applies }.keys.flatten
}
