# @summary Converts the agent's configuration to the form of its file.
#
# Keys for security features that the agent does not have yet fail the catalog, because the agent
# would refuse to start with them. If they are disabled or empty, they are left out.
#
# @param given
#   The configuration, with the keys of `Discovery::Agent_config`.
#
# @return [Hash[String[1], NotUndef]]
#   The configuration with numbers instead of strings, lists instead of single values and durations
#   with a unit.
#
# @example
#   discovery::agent_config({ 'bootstrap_expect' => '3', 'retry_join' => 'server_a' })
function discovery::agent_config(Hash[String[1], Any] $given) >> Hash[String[1], NotUndef] {
  $security_keys = [
    /\Aacl(_.*)?\z/,
    /\Aauto_encrypt\z/,
    /\Aenable_(acl_replication|agent_tls_for_checks)\z/,
  ]
  $lists = ['recursors', 'retry_join', 'start_join', 'retry_join_wan', 'start_join_wan', 'server_certnames']
  $durations = ['reconnect_timeout', 'retry_interval', 'settle_new', 'settle_removed', 'settle_run']

  # Key by key, because Puppet prints the whole type if several keys are wrong.
  $given.each |$key, $value| { assert_type(Discovery::Agent_config, { $key => $value }) }

  $config = $given.filter |$key, $value| {
    $is_security_key = $security_keys.any |$pattern| { $key =~ $pattern }
    if $is_security_key and $value !~ Discovery::Nothing {
      fail("discovery: the configuration has ${key}, a security feature that the agent does not have yet: remove it")
    }
    ! $is_security_key
  }

  $ignored = $config.filter |$key, $value| { $key =~ Discovery::Ignored_key and $value !~ Discovery::Nothing }
  unless $ignored.empty {
    warning("discovery: the configuration has ${ignored.keys.join(', ')}, which the agent ignores")
  }

  Hash($config.map |$key, $value| {
      $written = case $key {
        'bootstrap_expect': { Integer($value) }
        'ports':            { Hash($value.map |$name, $port| { [$name, Integer($port)] }) }
        'node_meta':        { discovery::meta($value) }
        *$lists:            { [$value].flatten }
        *$durations:        { discovery::duration($value) }
        default:            { $value }
      }
      [$key, $written]
  })
}
