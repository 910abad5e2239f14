package io.discovery.raft.persistent;

import java.util.UUID;

/**
 * A member of a cluster.
 *
 * @param id random, created with the data directory: a server whose directory was deleted becomes
 *     another member
 * @param address where other servers reach it, in the format of the transport; may be empty
 */
public record Member(UUID id, String address, Suffrage suffrage) {
  /** Longest address, bytes of UTF-8: a host name and a port. */
  public static final int MAX_ADDRESS_BYTES = 300;

  /** What a member may do. */
  public enum Suffrage {
    /** Votes, and is counted for commits. */
    VOTER(1),
    /** Receives all entries, and becomes a voter once it has caught up. */
    JOINING(2),
    /** Receives all entries, and is never counted. */
    LEARNER(3);

    /** Its code in an encoded configuration. */
    final int code;

    Suffrage(int code) {
      this.code = code;
    }

    static Suffrage of(int code) {
      for (Suffrage each : values()) {
        if (each.code == code) {
          return each;
        }
      }
      throw new IllegalArgumentException("unknown kind of member: " + code);
    }
  }

  public Member with(Suffrage another) {
    return new Member(id, address, another);
  }
}
