# @summary The options of the turns in which Puppet changes an instance.
#
# * `wait`: how long to wait for a slot; default 5m
# * `grace`: the pause between the drain and the change; default 10s
# * `timeout`: how long to wait for the checks to pass; default 5m
# * `min_healthy`: how long the instance must then stay healthy; default 60s for the first machine of a rollout, 10s for the others
# * `without_leader`: whether changes also happen if the agent is down or the cluster has no leader
# * `whole_run`: whether all resources of the catalog are guarded
# * `validate`: a program with its arguments, which must accept the configuration at the end of a turn; or false. Built in for
#   nginx, Apache, HAProxy and PostgreSQL
# * `restart_first`: whether the first machine of a rollout restarts services that Puppet only reloads
# * `primary_only`: whether the instance's checks pass only on the primary, so that a standby is no outage
# * `http_addr`: the agent's address, if Puppet cannot derive it from the agent's configuration
type Discovery::Rolling = Struct[
  {
    Optional['wait']           => Pattern[/\A(?:[0-9]{1,5}(?:ms|s|m|h))+\z/],
    Optional['grace']          => Pattern[/\A(?:[0-9]{1,5}(?:ms|s|m|h))+\z/],
    Optional['timeout']        => Pattern[/\A(?:[0-9]{1,5}(?:ms|s|m|h))+\z/],
    Optional['min_healthy']    => Pattern[/\A(?:[0-9]{1,5}(?:ms|s|m|h))+\z/],
    Optional['without_leader'] => Boolean,
    Optional['whole_run']      => Boolean,
    Optional['validate']       => Variant[Boolean[false], Array[String[1], 1]],
    Optional['restart_first']  => Boolean,
    Optional['primary_only']   => Boolean,
    Optional['http_addr']      => String[1],
  }
]
