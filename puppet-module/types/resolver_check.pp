# @summary What a check of the type `resolver` knows about the forwarding that it tests.
type Discovery::Resolver_check = Struct[
  {
    Optional['domain'] => Discovery::Zone,
    Optional['file']   => Discovery::Absolute_path,
    Optional['sha256'] => Pattern[/\A[0-9a-f]{64}\z/],
    Optional['unit']   => Discovery::Unit,
  }
]
