# @summary Converts a service to the form of its definition file.
#
# A service that the agent would refuse fails the catalog, with a message that contains the remedy.
#
# @api private
#
# @param given
#   The service with the keys of the Puppet code.
#
# @param what
#   The description of the service in error messages.
#
# @return [Hash[String[1], NotUndef]]
#   The service with the agent's keys: ports as numbers, metadata as strings, all checks in one
#   list.
#
# @example
#   discovery::service_definition({ 'name' => 'puppetmaster', 'port' => '8140' }, 'the service')
function discovery::service_definition(
  Discovery::Service_definition $given,
  String[1] $what,
) >> Hash[String[1], NotUndef] {
  $service = $given.filter |$_key, $value| { $value =~ NotUndef }

  ['connect', 'kind', 'proxy'].each |$key| {
    if $key in $service {
      fail("discovery: ${what} has ${key}, which configures a service mesh, and the agent does not support one: remove ${key}")
    }
  }
  if 'token' in $service {
    warning("discovery: ${what} has a token, which Puppet leaves out because a definition in a file needs no token")
  }

  $all_checks = ['check', 'checks'].map |$key| { $service[$key] }.flatten.filter |$check| { $check =~ NotUndef }
  $checks = $all_checks.map |$index, $check| {
    discovery::check_definition($check, "check ${$index + 1} of ${what}")
  }
  $with_checks = $checks.empty ? {
    true    => {},
    default => { 'checks' => $checks },
  }

  $copied = ['id', 'name', 'address', 'weights', 'protect_threshold', 'max_unavailable', 'contact']
  $service.reduce($with_checks) |Hash $definition, Tuple $entry| {
    [$key, $value] = $entry
    $written = case $key {
      'port':                { { 'port' => Integer($value) } }
      'tags':                { $value.empty ? { true => {}, default => { 'tags' => $value } } }
      'meta':                { { 'meta' => discovery::meta($value) } }
      'announce':            { $value ? { 'at_once' => {}, default => { $key => $value } } }
      'enable_tag_override': { $value ? { true => { $key => true }, default => {} } }
      'tagged_addresses':    { { $key => discovery::tagged_addresses($value) } }
      *$copied:              { { $key => $value } }
      default:               { {} }
    }
    $definition + $written
  }
}
