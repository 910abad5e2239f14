# @summary Converts a check to the form of its definition file.
#
# A check that the agent would refuse fails the catalog, with a message that contains the remedy.
#
# @api private
#
# @param given
#   The check with the keys of the Puppet code.
#
# @param what
#   The description of the check in error messages.
#
# @return [Hash[String[1], NotUndef]]
#   The check with the agent's keys: durations with a unit, `script` as `args`, headers as lists.
#
# @example
#   discovery::check_definition({ 'tcp' => 'localhost:8140', 'interval' => 60 }, 'the check of puppet')
function discovery::check_definition(
  Discovery::Check_definition $given,
  String[1] $what,
) >> Hash[String[1], NotUndef] {
  $check = $given.discovery::without_undef

  if $check['id'] =~ Pattern[/\AserfHealth\z/] {
    fail("discovery: ${what} has the id serfHealth, which is reserved for the cluster's own check: choose another id")
  }

  $all_kinds = [
    'args', 'script', 'http', 'tcp', 'ttl', 'puppet', 'resolver', 'grpc', 'h2ping', 'udp', 'os_service', 'docker_container_id',
    'alias_service',
  ]
  # An intersection; filter would create a scope for each kind of each check.
  $given_kinds = $all_kinds - ($all_kinds - $check.keys)
  # With docker_container_id, args is the program in the container and no type of its own. alias_node
  # alone mirrors a node.
  $kinds = $given_kinds ? {
    []      => ['alias_node'].filter |$kind| { $kind in $check },
    default => 'docker_container_id' in $check ? {
      true    => $given_kinds - ['args', 'script'],
      default => $given_kinds,
    },
  }
  if $kinds.length != 1 {
    $problem = $kinds.empty ? {
      true    => 'none of them: add one',
      default => "${kinds.join(' and ')}: declare one check for each",
    }
    $choice = "${all_kinds[0, -2].join(', ')} and ${all_kinds[-1]}"
    fail("discovery: ${what} needs exactly one of ${choice}, and has ${problem}")
  }
  $kind = $kinds[0]

  if $kind == 'docker_container_id' and $given_kinds.length < 2 {
    fail("discovery: ${what} has docker_container_id and no args: set args to the program to run in the container")
  }

  $reasons_not_to_run = {
    'ttl'           => 'waits for status reports',
    'alias_service' => 'mirrors the health of a service',
    'alias_node'    => 'mirrors the health of a node',
  }
  if $kind in $reasons_not_to_run {
    ['interval', 'timeout'].each |$key| {
      if $key in $check {
        fail("discovery: ${what} has ${kind} and ${key}, but such a check ${reasons_not_to_run[$kind]} and never runs: remove ${key}")
      }
    }
  } elsif ! ('interval' in $check) {
    fail("discovery: ${what} has ${kind} and no interval: set the time between two runs, such as interval => '10s'")
  }

  $http_keys = ['method', 'header', 'body', 'disable_redirects', 'expect_status', 'expect_body']
  $tls_keys = ['tls_skip_verify', 'tls_server_name', 'tls_expiry_warning']
  $foreign = $kind ? {
    'http'                                => [],
    Enum['grpc', 'h2ping', 'tcp']         => $http_keys,
    default                               => $http_keys + $tls_keys,
  }
  $given_foreign = $foreign - ($foreign - $check.keys)
  $given_foreign.each |$key| {
    fail("discovery: ${what} sets '${key}', which does not apply to a check with '${kind}': remove '${key}' or use 'http'")
  }

  if 'failures_before_warning' in $check {
    $critical = Integer($check.get('failures_before_critical', 0))
    if Integer($check['failures_before_warning']) > $critical {
      fail("discovery: ${what} has more failures_before_warning than failures_before_critical (${critical}): raise the latter")
    }
  }

  if 'token' in $check {
    discovery::warn("discovery: ${what} has a token, which Puppet leaves out because a definition in a file needs no token")
  }

  $left_out = ['shell', 'token']
  $durations = ['interval', 'timeout', 'ttl', 'retry_interval', 'deregister_critical_service_after', 'tls_expiry_warning']
  $numbers = ['success_before_passing', 'failures_before_warning', 'failures_before_critical', 'output_max_size']
  $check.reduce({}) |Hash $definition, Tuple $entry| {
    [$key, $value] = $entry
    $written = case $key {
      'script':    { { 'args' => ['/bin/sh', '-c', $value] } }
      'args':      { { 'args' => discovery::strings($value) } }
      'puppet':    { { 'puppet' => discovery::puppet_run($value) } }
      'header':    { { 'header' => discovery::headers($value) } }
      *$durations: { { $key => discovery::duration($value) } }
      *$numbers:   { { $key => Integer($value) } }
      *$left_out:  { {} }
      default:     { { $key => $value } }
    }
    $definition + $written
  }
}
