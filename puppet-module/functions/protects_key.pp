# @summary Returns whether the copy of Puppet's key is kept from the programs of checks and watches.
#
# @api private
#
# @param wanted
#   Whether there is such a copy, and `protect_tls_key` is true.
#
# @param has_unit
#   Whether the agent runs in the unit of the package, which passes the key to it.
#
# @param features
#   The features of the node's package.
#
# @return [Boolean]
#   False with a warning for an older package, which a failed catalog could not upgrade.
#
# @example
#   discovery::protects_key(true, true, ['protected_key']) # => true
function discovery::protects_key(Boolean $wanted, Boolean $has_unit, Array[String[1]] $features) >> Boolean {
  if $wanted and ! $has_unit {
    $remedy = "remove install_method => 'none' and service_name, or set protect_tls_key to false"
    fail("discovery: protect_tls_key needs the systemd unit of the package: ${remedy}")
  }
  if $wanted and ! ('protected_key' in $features) {
    discovery::warn('discovery: protect_tls_key has no effect with the installed package, so checks can read the key: upgrade the package')
  }
  $wanted and 'protected_key' in $features
}
