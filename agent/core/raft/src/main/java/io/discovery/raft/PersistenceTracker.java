package io.discovery.raft;

import io.discovery.invariant.Invariant;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tracks which state was requested to be made durable, and which is durable. */
final class PersistenceTracker {
  /** A request that is not answered yet. */
  private static final class Request {
    final long term;
    final long index;

    /** Up to this index the log has not been replaced since the request. */
    long validUpTo;

    Request(long term, long index) {
      this.term = term;
      this.index = index;
      validUpTo = index;
    }

    /** The disk processes requests in order, and may answer several at once. */
    boolean isCovered(Input.Persisted done) {
      return term < done.term() || (term == done.term() && index <= done.index());
    }
  }

  private final ServerState server;
  private final Deque<Request> outstanding = new ArrayDeque<>();

  /** The log is durable up to this index. */
  long index;

  /**
   * Whether this server has stepped down because of its disk, which has not answered since. It does
   * not run for election then: it could not store its vote.
   */
  boolean stalled;

  /** The hard state of the last request. */
  private HardState requestedHardState;

  private long requestedTerm;
  private long requestedIndex;
  private boolean stored;

  /**
   * Once the log is durable up to this index, it contains everything that the cut tail may have
   * had.
   */
  private long tailCompleteAt = Long.MAX_VALUE;

  PersistenceTracker(ServerState server, HardState found, long lastIndex) {
    this.server = server;
    requestedHardState = found;
    stored = !found.equals(HardState.INITIAL);
    requestedTerm = found.term();
    requestedIndex = lastIndex;
    index = lastIndex;
  }

  /** Requests that the current hard state and these entries be made durable. */
  void request(List<Entry> entries) {
    @Nullable HardState changed =
        server.hardState.equals(requestedHardState) ? null : server.hardState;
    requestedHardState = server.hardState;
    requestedTerm = server.term();
    requestedIndex = server.log.lastIndex();
    outstanding.add(new Request(requestedTerm, requestedIndex));
    server.effects.persist(requestedTerm, requestedIndex, changed, entries);
  }

  /** Requests that the term be made durable, unless that was requested already. */
  void requestTerm() {
    if (!server.hardState.equals(requestedHardState)) {
      request(List.of());
    }
  }

  /**
   * Whether a request of this term is not durable yet. Then the server gives no vote and replaces
   * no suffix. Such a request could have the same term and index as the outstanding one, and an
   * answer would not show which of them it means. The candidate or leader asks again.
   */
  boolean isOutstanding() {
    return !outstanding.isEmpty() && requestedTerm == server.term();
  }

  /** Whether a restarted server would find stored state, and so give no vote for a while. */
  boolean hasStoredState() {
    return stored;
  }

  /**
   * Records an answer. It refers to the log at the time of the request. An answer to a request of
   * an older term counts too, up to the first index that was replaced since. Returns whether the
   * answer completed a request.
   */
  boolean persisted(Input.Persisted done) {
    Invariant.check(
        done.term() < requestedTerm
            || (done.term() == requestedTerm && done.index() <= requestedIndex),
        "only requested state may be reported as persisted");
    @Nullable Request last = null;
    Request first = outstanding.peek();
    while (first != null && first.isCovered(done)) {
      last = outstanding.remove();
      first = outstanding.peek();
    }
    if (last == null) {
      return false;
    }
    stored = true;
    stalled = false;
    index = Math.max(index, server.rules.isDurableTo(last.index, last.validUpTo));
    return true;
  }

  /** Discards all requests after a refusal; the hard state must be requested again. */
  void clearRequests() {
    outstanding.clear();
    stalled = false;
    requestedHardState = HardState.INITIAL;
  }

  /** The log was truncated after this index. */
  void truncateAfter(long last) {
    index = Math.min(index, last);
    outstanding.forEach(each -> each.validUpTo = Math.min(each.validUpTo, last));
  }

  /** A snapshot up to the index is durable, and so is the log after it. */
  void coveredBySnapshot(long last) {
    index = Math.max(index, last);
  }

  /** A snapshot up to the index is durable, and replaces the log. */
  void reset(long last) {
    Invariant.check(
        outstanding.isEmpty(), "no disk write may be pending when a snapshot replaces the log");
    requestedTerm = server.term();
    requestedIndex = last;
    index = last;
  }

  /**
   * The log equals the leader's up to this index, which is committed. If the entry there is of this
   * term, everything committed before the term precedes it (paper §5.4.3). So once that is durable
   * on this server, it lacks nothing that it may have acknowledged and lost.
   */
  void matchesLeaderUpTo(long committed) {
    if (server.hardState.tailCut() && server.log.term(committed) == server.term()) {
      tailCompleteAt = Math.min(tailCompleteAt, committed);
      checkTailComplete();
    }
  }

  /**
   * This server lacks entries that it has acknowledged, as after its disk was reverted. It goes on
   * as after a cut tail: in a new term a leader counts its acknowledgements anew, and until it has
   * caught up, its vote counts only if all members consent.
   */
  void lostEntries() {
    server.follow(server.term() + 1, null);
    server.hardState = new HardState(server.term(), null, true);
    tailCompleteAt = Long.MAX_VALUE;
    request(List.of());
  }

  /** Clears {@link HardState#tailCut} if the log is complete again. */
  void checkTailComplete() {
    if (server.hardState.tailCut()
        && index >= tailCompleteAt
        && !server.snapshotReceiver.isFinishing()) {
      server.hardState = server.hardState.withCompleteTail();
      request(List.of());
    }
  }

  /** Sends a message once the log is durable up to the index. */
  void sendWhenDurable(long last, Message message) {
    server.effects.waiting.add(new Output.Waiting(requestedTerm, last, message));
  }

  /** Sends a message once all requests are durable. */
  void sendWhenAllDurable(Message message) {
    if (!outstanding.isEmpty()) {
      sendWhenDurable(requestedIndex, message);
    } else {
      server.send(message);
    }
  }
}
