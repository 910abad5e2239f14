# @summary Returns where a node's Puppet gets its revocation lists, as a value for the agent's key `crl_url`.
#
# @api private
#
# @param host
#   The fact `discovery_host`.
#
# @param features
#   The features of the node's package; older ones accept only one address, or none.
#
# @return [Variant[Undef, String[1], Array[String[1]]]]
#   One address, or those of `server_list` in their order; undef if there is none.
#
# @example
#   discovery::crl_url({ 'crl_url' => 'https://ca.example.test/crl' }, ['crl_url']) # => 'https://ca.example.test/crl'
function discovery::crl_url(
  Hash[String[1], Any] $host,
  Array[String[1]]     $features,
) >> Variant[Undef, String[1], Array[String[1]]] {
  if 'crl_url_list' in $features and 'crl_urls' in $host {
    # The agent accepts no more.
    $host['crl_urls'][0, 16]
  } elsif 'crl_url' in $features {
    $host['crl_url']
  }
}
