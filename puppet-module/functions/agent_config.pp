# @summary Converts the agent's configuration to the form of its file.
#
# Keys for security features that the agent does not have yet fail the catalog, because the agent
# would refuse to start with them. These and the keys of ACLs are left out if they are disabled or
# empty.
#
# @api private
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
  $unsupported = ['auto_encrypt', 'enable_acl_replication', 'enable_agent_tls_for_checks']
  $lists = ['recursors', 'retry_join', 'start_join', 'retry_join_wan', 'start_join_wan', 'server_certnames']
  $durations = ['acl_ttl', 'reconnect_timeout', 'retry_interval', 'settle_new', 'settle_removed', 'settle_run']

  $config = $given.filter |$key, $value| {
    if $key in $unsupported and $value !~ Discovery::Nothing {
      fail("discovery: the configuration has ${key}, a security feature that the agent does not have yet: remove it")
    }
    $value !~ Discovery::Nothing or ! ($key in $unsupported or $key =~ /\Aacl(_.*)?\z/)
  }

  # Key by key, because Puppet prints the whole type if several keys are wrong.
  $config.each |$key, $value| { assert_type(Discovery::Agent_config, { $key => $value }) }

  $ignored = $config.filter |$key, $value| { $key =~ Discovery::Ignored_key and $value !~ Discovery::Nothing }
  unless $ignored.empty {
    discovery::warn("discovery: the configuration has ${ignored.keys.join(', ')}, which the agent ignores")
  }

  # Only a warning, because earlier versions accepted any value.
  if $config['http_config'] !~ Variant[Discovery::Http_config, Discovery::Nothing] {
    discovery::warn('discovery: http_config does not match Discovery::Http_config, so the agent may ignore part of it: check its keys')
  }

  Hash($config.map |$key, $value| {
      $written = case $key {
        'bootstrap_expect': { Integer($value) }
        'ports':            { Hash($value.map |$name, $port| { [$name, Integer($port)] }) }
        'node_meta':        { discovery::meta($value) }
        'access', 'acl':    {
          $times = $value.filter |$name, $_time| { $name =~ /_ttl\z|\Amax_stale\z/ }
          $value + Hash($times.map |$name, $time| { [$name, discovery::duration($time)] })
        }
        *$lists:            { [$value].flatten }
        *$durations:        { discovery::duration($value) }
        default:            { $value }
      }
      [$key, $written]
  })
}
