package io.discovery.raft;

import io.discovery.raft.persistent.Entry;
import java.util.List;

/** The leader's side of log replication: forms batches of entries, and sends them. */
final class AppendSender {
  /** Entries in one message; the follower acknowledges them together. */
  static final int MAX_BATCH_ENTRIES = 1024;

  /** Bytes of entries in one message, unless a single entry is longer. */
  static final long MAX_BATCH_BYTES = 1L << 20;

  private final ServerState server;
  private final Followers followers;

  AppendSender(ServerState server, Followers followers) {
    this.server = server;
    this.followers = followers;
  }

  /**
   * Appends the waiting proposals once a voter can be sent them. They could not be committed any
   * earlier, and so the leader syncs its log once for each batch, as its followers do.
   */
  void appendProposals() {
    Proposals proposals = server.proposals;
    if (proposals.hasWaiting()
        && (!followers.areVotersBusy() || proposals.fill(MAX_BATCH_ENTRIES, MAX_BATCH_BYTES))) {
      server.append(proposals.append(server.term(), server.log.lastIndex() + 1));
    }
  }

  /**
   * While a message is in flight, only a full one follows (Nagle's algorithm, RFC 896). The
   * follower's disk writes one group after another, so entries sent singly would wait as long and
   * cost more. If no entry waits, a new commit index is sent at once: the follower can then apply
   * its entries as soon as they are durable, one round trip earlier.
   */
  void replicate(Progress to) {
    while (to.maySend()) {
      if (to.next() <= server.log.baseIndex()) {
        to.needsSnapshot();
        return;
      }
      if (to.isBusy() && to.next() <= server.log.lastIndex() && !isFull(to)) {
        return;
      }
      int most = (int) Math.min(MAX_BATCH_ENTRIES, followers.lastIndexToSend(to) - to.next() + 1);
      List<Entry> entries = server.log.from(to.next(), most, MAX_BATCH_BYTES);
      boolean probing = to.state() == Progress.State.PROBE;
      if (entries.isEmpty() && !probing && to.commitSent >= server.commitIndex) {
        return;
      }
      send(to, entries);
    }
  }

  private boolean isFull(Progress to) {
    return server.log.fills(to.next(), MAX_BATCH_ENTRIES, MAX_BATCH_BYTES);
  }

  /** Sends entries, or none, with the commit index. */
  void send(Progress to, List<Entry> entries) {
    long prev = to.next() - 1;
    to.commitSent = server.commitIndex;
    to.sent(entries);
    server.send(
        new Message.Append(
            server.self,
            to.id,
            server.term(),
            prev,
            server.log.term(prev),
            entries,
            server.commitIndex));
  }
}
