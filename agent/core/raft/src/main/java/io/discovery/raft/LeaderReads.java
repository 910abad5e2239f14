package io.discovery.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Reads at a leader without writing to the log (Raft paper §8, dissertation §6.4). The leader
 * records the commit index, which is safe to read at once a majority has answered a heartbeat that
 * was sent after that. One round is in progress at a time; reads that arrive meanwhile share the
 * next one. A valid lease makes the round unnecessary.
 */
final class LeaderReads {
  /** A read that waits for a read index. */
  sealed interface Request {}

  /** A read that a client sent to this server. */
  record Local(long id) implements Request {}

  /** The reads that wait at a follower, which share one request. */
  record Remote(UUID follower, long ticket) implements Request {}

  private final ServerState server;
  private final HeartbeatRounds rounds;
  private List<Request> queued = new ArrayList<>();
  private List<Request> pending = new ArrayList<>();
  private long index;
  private long round;

  LeaderReads(ServerState server, HeartbeatRounds rounds) {
    this.server = server;
    this.rounds = rounds;
  }

  /** Answers at once with the current commit index. */
  void answer(Request request) {
    answer(request, server.commitIndex);
  }

  void add(Request request) {
    // A follower repeats its request when it gets no answer; one answer is enough.
    if (request instanceof Local || !queued.contains(request)) {
      queued.add(request);
    }
  }

  /**
   * Starts a round when reads are queued and no round is in progress. Returns whether heartbeats
   * must be sent for it.
   *
   * @param mayRead whether an entry of the leader's own term is committed; before that the leader
   *     does not know which other entries are (paper §8)
   * @param alone whether this server is a majority by itself
   */
  boolean begin(boolean mayRead, boolean alone) {
    if (!mayRead || queued.isEmpty() || !pending.isEmpty()) {
      return false;
    }
    pending = queued;
    queued = new ArrayList<>();
    index = server.commitIndex;
    round = rounds.newest() + 1;
    if (alone) {
      answered(round);
    }
    return !alone;
  }

  /** Answers the reads of a round that a majority has answered. */
  void answered(long upTo) {
    if (pending.isEmpty() || upTo < round) {
      return;
    }
    pending.forEach(request -> answer(request, index));
    pending = new ArrayList<>();
  }

  private void answer(Request request, long upTo) {
    switch (request) {
      case Local local -> server.reads.confirmed(local.id(), upTo);
      case Remote remote ->
          server.send(
              new Message.ReadIndexReply(
                  server.self, remote.follower(), server.term(), remote.ticket(), upTo));
    }
  }

  /** Ends local reads because this server no longer leads. Followers detect that themselves. */
  void fail() {
    for (List<Request> each : List.of(pending, queued)) {
      for (Request request : each) {
        if (request instanceof Local local) {
          server.reads.failed(local.id());
        }
      }
    }
    pending = new ArrayList<>();
    queued = new ArrayList<>();
  }
}
