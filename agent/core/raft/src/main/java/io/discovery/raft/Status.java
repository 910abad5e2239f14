package io.discovery.raft;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Member;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The status of a server after a step.
 *
 * @param term current term; never decreases
 * @param leader the leader of this term, if known; this server's own id if it leads
 * @param configuration the newest one in this server's log, committed or not
 * @param reachable the members to keep connections to: those of the configuration and, while it may
 *     be uncommitted, those of the one before it. A leader that removes itself is no member any
 *     more, but needs the answers of the others (dissertation §4.2.2)
 * @param soleVoter whether this server is the only voter, and no entry that was cut from its log
 *     can have made another one
 * @param writable false while the log cannot grow, see {@link Outcome.Reason#STORAGE_FULL}
 */
public record Status(
    long term,
    Role role,
    @Nullable UUID leader,
    Configuration configuration,
    List<Member> reachable,
    boolean soleVoter,
    boolean writable) {
  /** The status of one of several voters, or of a learner, whose configuration is committed. */
  public Status(
      long term, Role role, @Nullable UUID leader, Configuration configuration, boolean writable) {
    this(term, role, leader, configuration, configuration.members(), false, writable);
  }

  /** Whether this server leads. */
  public boolean leads() {
    return role == Role.LEADER;
  }

  /** Each step is compared with the last. The generated method is slow until it is optimised. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Status that
        && term == that.term
        && role == that.role
        && Objects.equals(leader, that.leader)
        && Objects.equals(configuration, that.configuration)
        && Objects.equals(reachable, that.reachable)
        && soleVoter == that.soleVoter
        && writable == that.writable;
  }

  @Override
  public int hashCode() {
    return Objects.hash(term, role, leader, configuration, reachable, soleVoter, writable);
  }
}
