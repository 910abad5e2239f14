# @summary Returns the shell command that checks the whole configuration of a resolver.
#
# @api private
#
# @param kind
#   The way in which the resolver forwards.
#
# @return [Optional[String[1]]]
#   A command without single quotes; undef for systemd-resolved, which has none.
#
# @example
#   discovery::resolver_checker('unbound') # => 'unbound-checkconf'
function discovery::resolver_checker(Discovery::Forwarding_kind $kind) >> Optional[String[1]] {
  # dnsmasq.conf does not include /etc/dnsmasq.d on Debian; the unit passes it as an option.
  $directory = '[ ! -r /etc/default/dnsmasq ] || . /etc/default/dnsmasq'
  $kind ? {
    'bind'           => 'named-checkconf',
    'dnsmasq'        => "(${directory}; dnsmasq --test \${CONFIG_DIR:+--conf-dir=\$CONFIG_DIR})",
    'networkmanager' => 'dnsmasq --test --conf-file=/dev/null --conf-dir=/etc/NetworkManager/dnsmasq.d',
    'unbound'        => 'unbound-checkconf',
    default          => undef,
  }
}
