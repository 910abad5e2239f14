# @summary Returns the optional features of the agent on a node.
#
# An older package refuses their keys; it gets them in the run after its upgrade.
#
# @api private
#
# @param host
#   The fact `discovery_host`.
#
# @param packaged
#   Whether the class installs the package. One that is not installed yet is taken to be current.
#
# @return [Array[String[1]]]
#   The names of the features.
#
# @example
#   discovery::features({ 'features' => ['negotiate'] }, true) # => ['negotiate']
function discovery::features(Hash[String[1], Any] $host, Boolean $packaged) >> Array[String[1]] {
  $host.get('features', $packaged ? { true => ['config_fallback', 'crl_url', 'crl_url_list', 'negotiate', 'protected_key'], false => [] })
}
