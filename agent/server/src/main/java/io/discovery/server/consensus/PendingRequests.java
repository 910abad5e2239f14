package io.discovery.server.consensus;

import io.discovery.raft.Input;
import io.discovery.raft.Outcome;
import io.discovery.raft.Proposal;
import io.discovery.raft.ReadConsistency;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Requests that wait for a result of the core. Used by the thread {@code raft}. */
final class PendingRequests<R> {
  private final Map<Long, RaftInputQueue.Request<R>> waiting = new HashMap<>();
  private long nextId;

  /** Returns whether no write and no change of members waits. */
  boolean hasOnlyReads() {
    return waiting.values().stream().allMatch(each -> each instanceof RaftInputQueue.Request.Read);
  }

  /**
   * Registers requests and returns the inputs for the core: one for all writes and one for all
   * reads of the same consistency.
   */
  List<Input> register(List<RaftInputQueue.Request<R>> requests) {
    if (requests.isEmpty()) {
      return List.of();
    }
    List<Proposal> writes = new ArrayList<>();
    Map<ReadConsistency, List<Long>> reads = new EnumMap<>(ReadConsistency.class);
    List<Input> inputs = new ArrayList<>();
    for (RaftInputQueue.Request<R> each : requests) {
      long id = nextId++;
      waiting.put(id, each);
      switch (each) {
        case RaftInputQueue.Request.Write<R> write -> writes.add(new Proposal(id, write.payload()));
        case RaftInputQueue.Request.Read<R> read ->
            reads.computeIfAbsent(read.guarantee(), _ -> new ArrayList<>()).add(id);
        case RaftInputQueue.Request.Change<R> change ->
            inputs.add(new Input.Change(id, change.change()));
      }
    }
    if (!writes.isEmpty()) {
      inputs.add(new Input.Propose(writes));
    }
    reads.forEach((guarantee, ids) -> inputs.add(new Input.Read(ids, guarantee)));
    return inputs;
  }

  /** Completes a request that is committed, applied and published. */
  void applied(long id, Outcome.Committed committed, R result) {
    answer(id).complete(new ProposalResult.Applied<>(committed.index(), committed.term(), result));
  }

  /** Completes a request that failed, as far as is known. */
  void failed(long id, Outcome.Failure why) {
    fail(remove(id), why);
  }

  /** Completes a read: the published state may be read. */
  void readable(long id) {
    if (remove(id) instanceof RaftInputQueue.Request.Read<R> read) {
      read.answer().complete(Optional.empty());
    }
  }

  /** Fails all requests after the core has stopped. */
  void failAll(Outcome.Failure why) {
    List<RaftInputQueue.Request<R>> all = List.copyOf(waiting.values());
    waiting.clear();
    all.forEach(each -> fail(each, why));
  }

  private RaftInputQueue.Request<R> remove(long id) {
    return Objects.requireNonNull(waiting.remove(id), "a request completes only once");
  }

  private CompletableFuture<ProposalResult<R>> answer(long id) {
    return switch (remove(id)) {
      case RaftInputQueue.Request.Write<R> write -> write.answer();
      case RaftInputQueue.Request.Change<R> change -> change.answer();
      case RaftInputQueue.Request.Read<R> _ ->
          throw new IllegalStateException("a read has no committed entry");
    };
  }

  private void fail(RaftInputQueue.Request<R> request, Outcome.Failure why) {
    switch (request) {
      case RaftInputQueue.Request.Write<R> write ->
          write.answer().complete(new ProposalResult.Failed<>(why));
      case RaftInputQueue.Request.Change<R> change ->
          change.answer().complete(new ProposalResult.Failed<>(why));
      case RaftInputQueue.Request.Read<R> read -> read.answer().complete(Optional.of(why));
    }
  }
}
