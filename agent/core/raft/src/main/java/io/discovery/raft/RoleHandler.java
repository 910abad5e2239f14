package io.discovery.raft;

/** The behaviour of a server in one role. */
sealed interface RoleHandler permits Follower, Candidate, Leader {
  Role role();

  /** Time at which {@link #due} must be called, or {@link Output#NEVER}. */
  long dueAt();

  void due();

  /** Called when another configuration takes effect. */
  void configurationChanged();

  /** Called after entries were applied: drops those that no follower needs. */
  void compact();

  /** Called once all requests of the current term so far are durable. */
  void persisted();

  /** Whether {@link #persisted} would have no effect for any outstanding request. */
  boolean ignoresPersisted();

  /** Called at the end of every step: sends what the step made possible. */
  void flush();

  /** {@link Output#leaseUntil}. */
  default long leaseUntil() {
    return Output.NO_LEASE;
  }

  /** Called when the role ends. */
  void end();
}
