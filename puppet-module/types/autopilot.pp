# @summary The initial settings of autopilot, with which the leader supervises the servers. They apply until the cluster has stored its own.
type Discovery::Autopilot = Struct[
  {
    Optional['cleanup_dead_servers']      => Boolean,
    Optional['disable_upgrade_migration'] => Boolean,
    Optional['last_contact_threshold']    => Discovery::Duration,
    Optional['max_trailing_logs']         => Discovery::Whole_number,
    Optional['min_quorum']                => Variant[Integer[0, 9], Pattern[/\A\d\z/]],
    Optional['redundancy_zone_tag']       => String,
    Optional['server_stabilization_time'] => Discovery::Duration,
    Optional['upgrade_version_tag']       => String,
  }
]
