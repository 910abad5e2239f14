package io.discovery.raft;

import java.util.UUID;

/** A change of one member of the cluster (dissertation §4.1: one at a time). */
public sealed interface MemberChange {
  /** Id of the server that changes. */
  UUID id();

  /**
   * Adds a server. It begins as a learner in either case, so that it is not counted before it has
   * caught up (dissertation §4.2.1).
   *
   * @param votes whether it becomes a voter automatically once it has caught up
   */
  record Add(UUID id, String address, boolean votes) implements MemberChange {}

  /** Makes a learner that has caught up a voter. */
  record Promote(UUID id) implements MemberChange {}

  /** Removes a server; a leader may remove itself (dissertation §4.2.2). */
  record Remove(UUID id) implements MemberChange {}

  /** Changes the address of a member. */
  record Readdress(UUID id, String address) implements MemberChange {}
}
