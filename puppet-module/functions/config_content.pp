# @summary Returns the text of the agent's configuration file.
#
# @api private
#
# @param config
#   The agent's configuration.
#
# @param sensitive
#   Whether the text is Sensitive even without a token.
#
# @param mode
#   The mode of the file. ACL tokens in a file that all users may read fail the catalog.
#
# @return [Variant[String, Sensitive[String], Sensitive[Deferred]]]
#   JSON; Sensitive if it contains a token, or a Sensitive or Deferred value.
#
# @example
#   discovery::config_content({ 'acl' => { 'tokens' => { 'agent' => 's3cr3t' } } }, false, '0640') =~ Sensitive # => true
function discovery::config_content(
  Hash[String[1], Any] $config,
  Boolean              $sensitive,
  Discovery::Mode      $mode,
) >> Variant[String, Sensitive[String], Sensitive[Deferred]] {
  $acl_tokens = [$config.get('acl.tokens'), $config.filter |$key, $_value| { $key =~ /\Aacl(_.*)?_token\z/ }]
  if $acl_tokens !~ Discovery::Nothing and $mode =~ /[4-7]\z/ {
    fail("discovery: the configuration has ACL tokens, and with config_mode ${mode} all users could read them: use 0640")
  }
  $transfer_keys = $config.get('zone_transfer.secondaries', []).map |$secondary| { $secondary['key_secret'] }
  if $transfer_keys !~ Discovery::Nothing and $mode =~ /[4-7]\z/ {
    fail("discovery: zone_transfer has a key_secret, and with config_mode ${mode} all users could read it: use 0640")
  }
  $mirror_token = $config.get('consul_mirror.token')
  if $mirror_token !~ Discovery::Nothing and $mode =~ /[4-7]\z/ {
    fail("discovery: consul_mirror has a token, and with config_mode ${mode} all users could read it: use 0640")
  }
  $watch_tokens = $config.get('watches', []).map |$watch| { $watch['token'] }
  $git_secrets = $config.get('git_sync', []).map |$source| { [$source['password'], $source['webhook_secret']] }
  # Released versions accept these, so they do not fail the catalog.
  if [$watch_tokens, $git_secrets, $config.get('notify.smtp.password') |$_error| { undef }] !~ Discovery::Nothing and $mode =~ /[4-7]\z/ {
    $secret = "'watches', 'git_sync' or 'notify' has a secret"
    discovery::warn("discovery: ${secret}, and with config_mode ${mode} all users can read it: use 0640")
  }
  $secrets = [$acl_tokens, $watch_tokens, $git_secrets, $transfer_keys, $mirror_token, $config['notify'], $config['encrypt']]
  $hidden = $sensitive or $secrets !~ Discovery::Nothing
  $hidden ? {
    true  => discovery::content(Sensitive($config)),
    false => discovery::content($config),
  }
}
