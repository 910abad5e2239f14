# @summary The options of the turns in which Puppet changes an instance.
#
# `wait` for a slot (default 5m), `grace` between drain and change (10s), `timeout` for the checks to pass (5m),
# `min_healthy` for which they must go on passing (60s for the first machine of a rollout, 10s for the others).
# With `without_leader`, changes also happen if the agent is down or the cluster has no leader. With `whole_run`, all
# resources of the catalog are guarded. `http_addr` is the agent's address, if its configuration does not show it.
type Discovery::Rolling = Struct[
  {
    Optional['wait']           => Pattern[/\A(?:[0-9]{1,5}(?:ms|s|m|h))+\z/],
    Optional['grace']          => Pattern[/\A(?:[0-9]{1,5}(?:ms|s|m|h))+\z/],
    Optional['timeout']        => Pattern[/\A(?:[0-9]{1,5}(?:ms|s|m|h))+\z/],
    Optional['min_healthy']    => Pattern[/\A(?:[0-9]{1,5}(?:ms|s|m|h))+\z/],
    Optional['without_leader'] => Boolean,
    Optional['whole_run']      => Boolean,
    Optional['http_addr']      => String[1],
  }
]
