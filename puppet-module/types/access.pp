# @summary Who may use the agent without a certificate or a token, and whether others are refused.
type Discovery::Access = Struct[
  {
    Optional['allowed_hosts']     => Array[String[1]],
    Optional['allowed_origins']   => Array[String[1]],
    Optional['max_stale']         => Discovery::Duration,
    Optional['mode']              => Enum['enforcing', 'permissive'],
    Optional['trusted_addresses'] => Array[String[1]],
    Optional['trusted_users']     => Array[String[1]],
  }
]
