# @summary Returns the resolver that programs of a node use.
#
# @api private
#
# @param fact
#   The fact `discovery_resolvers`.
#
# @return [Optional[String[1]]]
#   The name of the resolver; undef if there is none.
#
# @example
#   discovery::detect_resolver({ 'active' => ['dnsmasq', 'systemd-resolved'], 'stub' => true }) # => 'systemd-resolved'
#   discovery::detect_resolver({ 'active' => ['dnsmasq', 'systemd-resolved'], 'stub' => false }) # => 'dnsmasq'
#   discovery::detect_resolver({}) # => undef
function discovery::detect_resolver(Hash[String[1], Any] $fact) >> Optional[String[1]] {
  $active = $fact.get('active', [])
  $others = $active - ['systemd-resolved']
  if 'systemd-resolved' in $active and ($fact['stub'] or $others.empty) {
    'systemd-resolved'
  } elsif $others.length > 1 {
    fail("discovery: this node has the resolvers ${others.join(' and ')}: choose one with the parameter 'resolver' of discovery::forwarder")
  } else {
    $others[0]
  }
}
