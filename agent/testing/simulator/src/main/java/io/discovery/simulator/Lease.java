package io.discovery.simulator;

import io.discovery.raft.Input;
import io.discovery.raft.Message;
import io.discovery.raft.Output;
import io.discovery.raft.Status;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.Persist;
import io.discovery.world.Violation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;

/**
 * The lease that one server grants by answering a heartbeat: it gives no vote for one election
 * timeout, so that the leader can rely on being the only one (dissertation §6.4.1). Restarts do not
 * end it, because the leader does not notice them.
 */
final class Lease {
  /**
   * The shortest duration of a lease, real time in ns: an election timeout on the fastest clock.
   */
  private static final long MIN_NANOS =
      Cluster.TIMING.electionNanos() / (1_000_000 + LocalClock.MAX_DRIFT_PPM) * 1_000_000;

  private static final long NEVER = Long.MIN_VALUE / 2;

  /** A heartbeat that was received and may still be answered. */
  private record PendingHeartbeat(long term, long round, long at) {}

  private final Server server;
  private final ElectionChecker terms;
  private final Deque<PendingHeartbeat> heartbeats = new ArrayDeque<>();
  private long grantedAt = NEVER;
  private long grantedTerm;

  Lease(Server server) {
    this.server = server;
    terms = server.checks().terms();
  }

  /** The process has carried out a step. */
  void stepped(Input input, Status before, Output output) {
    Status now = output.status();
    Persist persist = output.persist();
    HardState changed = persist == null ? null : persist.hardState();
    // A single voter need not wait: its former leader is not a voter any more, and has no lease.
    if (changed != null
        && server.id().equals(changed.votedFor())
        && changed.term() > before.term()
        && now.configuration().voters().size() > 1) {
      checkVote(server.id());
    }
    if (!(input instanceof Input.Received received)) {
      return;
    }
    switch (received.message()) {
      case Message.Heartbeat m -> {
        if (m.term() == now.term() && m.to().equals(server.id())) {
          heartbeats.add(new PendingHeartbeat(m.term(), m.round(), server.world.now()));
        }
      }
      case Message.Vote m -> {
        if (grants(output)) {
          checkVote(m.from());
        }
      }
      case Message.PreVote m -> {
        endReleasedLease(m);
        if (grants(output)) {
          checkVote(m.from());
        }
      }
      default -> {}
    }
  }

  /**
   * A leader that sends a pre-vote for a later term has stepped down and uses its lease no more.
   * That includes answers which are sent later, to heartbeats that were received before.
   */
  private void endReleasedLease(Message.PreVote asked) {
    heartbeats.removeIf(each -> asked.term() > each.term() && isLeader(asked.from(), each.term()));
    if (asked.term() > grantedTerm && isLeader(asked.from(), grantedTerm)) {
      grantedAt = NEVER;
    }
  }

  private boolean isLeader(UUID server, long term) {
    return server.equals(terms.leaderOf(term));
  }

  private static boolean grants(Output output) {
    for (Message each : output.messages()) {
      if (grants(each)) {
        return true;
      }
    }
    for (Output.Waiting each : output.waiting()) {
      if (grants(each.message())) {
        return true;
      }
    }
    return false;
  }

  private static boolean grants(Message message) {
    return (message instanceof Message.VoteReply vote && vote.granted())
        || (message instanceof Message.PreVoteReply would && would.granted());
  }

  /**
   * The server supports a candidate. Before the lease ends that is allowed in two cases. The
   * candidate is the leader that holds the lease; it has left that term then. Or the leader of that
   * term, or of a later one, has requested a voter to start an election; {@link
   * io.discovery.raft.SafetyRules} explains why no leader uses the lease then.
   */
  private void checkVote(UUID candidate) {
    Violation.unless(
        !holds(grantedTerm)
            || isLeader(candidate, grantedTerm)
            || terms.hasTransferredSince(grantedTerm),
        () ->
            "votes %d ms after it answered a heartbeat"
                .formatted((server.world.now() - grantedAt) / 1_000_000));
  }

  /** The server answers a heartbeat. The lease begins when the heartbeat was received. */
  void answered(Message.HeartbeatReply reply) {
    PendingHeartbeat first = heartbeats.poll();
    while (first != null) {
      if (first.term() == reply.term() && first.round() == reply.round()) {
        grantedAt = first.at();
        grantedTerm = first.term();
        return;
      }
      first = heartbeats.poll();
    }
  }

  /** A new process starts. The last one's pending answers are not sent. */
  void started() {
    heartbeats.clear();
  }

  /** Whether the lease for the leader of that term is certainly still in effect. */
  boolean holds(long term) {
    return grantedTerm == term && server.world.now() - grantedAt < MIN_NANOS;
  }

  /** The machine has a new server id. */
  void wiped() {
    grantedAt = NEVER;
  }
}
