# @summary The rules of a policy, in the structure of Consul's JSON rules.
type Discovery::Rules = Hash[
  Pattern[/\A(acl|keyring|operator|(agent|event|key|node|query|service|session)(_prefix)?)\z/],
  Variant[
    Enum['read', 'write', 'deny'],
    Hash[String, Struct[{ 'policy' => Enum['read', 'list', 'write', 'deny'], Optional['intentions'] => String }]]
  ]
]
