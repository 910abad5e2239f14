# @summary The settings of access control by tokens, with the keys of Consul's `acl`.
type Discovery::Acl = Struct[
  {
    Optional['default_policy']           => Enum['allow', 'deny'],
    Optional['disabled_ttl']             => Any,
    Optional['down_policy']              => Enum['allow', 'deny', 'extend-cache', 'async-cache'],
    Optional['enable_key_list_policy']   => Boolean,
    Optional['enable_token_persistence'] => Boolean,
    Optional['enable_token_replication'] => Boolean,
    Optional['enabled']                  => Boolean,
    Optional['msp_disable_bootstrap']    => Any,
    Optional['policy_ttl']               => Discovery::Duration,
    Optional['role_ttl']                 => Discovery::Duration,
    Optional['token_ttl']                => Discovery::Duration,
    Optional['tokens']                   => Hash[
      Enum[
        'agent', 'agent_master', 'agent_recovery', 'config_file_service_registration', 'default', 'dns', 'initial_management',
        'master', 'replication',
      ],
      Discovery::Token
    ],
  }
]
