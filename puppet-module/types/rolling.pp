# @summary The options of `discovery rolling` for a restart by Puppet.
#
# `wait` for a slot (default 5m), `grace` between drain and restart (10s), `timeout` for the restart and again for
# the checks (5m). With `without_leader`, the service also restarts while neither the agent nor the servers can decide.
type Discovery::Rolling = Struct[
  {
    Optional['wait']           => Pattern[/\A(?:[0-9]{1,5}(?:ms|s|m|h))+\z/],
    Optional['grace']          => Pattern[/\A(?:[0-9]{1,5}(?:ms|s|m|h))+\z/],
    Optional['timeout']        => Pattern[/\A(?:[0-9]{1,5}(?:ms|s|m|h))+\z/],
    Optional['without_leader'] => Boolean,
  }
]
