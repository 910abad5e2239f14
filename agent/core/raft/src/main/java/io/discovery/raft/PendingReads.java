package io.discovery.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads that clients sent to this server. A leader confirms them with its followers. A follower
 * requests a read index from the leader, once for all waiting reads, and answers from its own state
 * (dissertation §6.4). In both cases a read is answered once all entries up to the index are
 * applied on this server.
 */
final class PendingReads {
  /** Reads without an answer; more would only wait longer. */
  static final int MAX_COUNT = 4096;

  private final ServerState server;
  private final Deque<Output.SafeRead> confirmed = new ArrayDeque<>();
  private List<Long> queued = new ArrayList<>();

  /** The strictest consistency of the queued reads. */
  private ReadConsistency queuedConsistency = ReadConsistency.LEASE;

  private ReadConsistency requestedConsistency = ReadConsistency.LEASE;
  private List<Long> requested = new ArrayList<>();
  private int count;
  private long ticket;
  private long requestedAt;

  PendingReads(ServerState server) {
    this.server = server;
    // Random, so that an answer to a process that ran here before does not match a request of this
    // one.
    ticket = server.randomId();
  }

  void read(List<Long> ids, ReadConsistency consistency) {
    for (long id : ids) {
      if (count >= MAX_COUNT) {
        server.effects.outcomes.add(
            new Output.Resolved(
                id,
                new Outcome.Rejected(
                    Outcome.Reason.BUSY,
                    "the read was refused, because %d reads are in progress already"
                        .formatted(count))));
        continue;
      }
      count++;
      if (server.storageFull != null && !server.isSoleVoter()) {
        failed(id);
      } else if (server.roleHandler instanceof Leader leader) {
        leader.read(new LeaderReads.Local(id), consistency);
      } else if (server.leader != null) {
        queued.add(id);
        if (consistency == ReadConsistency.QUORUM) {
          queuedConsistency = consistency;
        }
      } else {
        failed(id);
      }
    }
  }

  /**
   * Requests a read index if reads are queued and no request is outstanding, and answers confirmed
   * reads. Called at the end of every step.
   */
  void flush() {
    if (requested.isEmpty() && !queued.isEmpty()) {
      requested = queued;
      queued = new ArrayList<>();
      requestedConsistency = queuedConsistency;
      queuedConsistency = ReadConsistency.LEASE;
      ticket++;
      sendReadIndex();
    }
    Output.SafeRead first = confirmed.peek();
    while (first != null && first.index() <= server.appliedIndex) {
      server.effects.reads.add(confirmed.remove());
      count--;
      first = confirmed.peek();
    }
  }

  /**
   * Repeats the request after a heartbeat of the leader if the answer is overdue, because it may be
   * lost.
   */
  void heartbeatReceived() {
    if (!requested.isEmpty()
        && server.now >= requestedAt + server.settings.timing().heartbeatNanos()) {
      sendReadIndex();
    }
  }

  private void sendReadIndex() {
    @Nullable UUID leader = server.leader;
    if (leader != null) {
      requestedAt = server.now;
      server.send(
          new Message.ReadIndex(server.self, leader, server.term(), ticket, requestedConsistency));
    }
  }

  void answered(Message.ReadIndexReply m) {
    if (m.ticket() == ticket) {
      requested.forEach(id -> confirmed(id, m.index()));
      requested = new ArrayList<>();
    }
  }

  void confirmed(long id, long index) {
    confirmed.add(new Output.SafeRead(id, index));
  }

  void failed(long id) {
    count--;
    server.effects.outcomes.add(new Output.Resolved(id, new Outcome.NotLeader(otherLeader())));
  }

  private @Nullable UUID otherLeader() {
    return server.self.equals(server.leader) ? null : server.leader;
  }

  /**
   * Ends all reads that wait for the leader, which has changed. None was answered, so this is safe.
   */
  void leaderLost() {
    requested.forEach(this::failed);
    queued.forEach(this::failed);
    requested = new ArrayList<>();
    queued = new ArrayList<>();
  }
}
