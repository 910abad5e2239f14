package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.catalog.CommandCodec;
import io.discovery.catalog.Snapshot;
import io.discovery.raft.Input;
import io.discovery.raft.MemberChange;
import io.discovery.raft.Outcome;
import io.discovery.raft.Output;
import io.discovery.raft.Proposal;
import io.discovery.raft.ReadConsistency;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The requests to a process that were not answered yet. */
final class PendingRequests {
  /** A pending request. */
  private sealed interface Asked {
    /**
     * A write.
     *
     * @param value the value that it writes to a register
     */
    record Write(int client, long call, long value) implements Asked {}

    /**
     * A read.
     *
     * @param floor the newest index that was known when it arrived
     */
    record Read(int client, long call, String key, long floor) implements Asked {}

    /** A check whether this process still leads. */
    record Confirmation(Consumer<Boolean> callback) implements Asked {}

    /** A membership change. */
    record Change(MemberChange change) implements Asked {}

    /** A proposal of the process itself. */
    record Own() implements Asked {}
  }

  private final Server server;
  private final Map<Long, Asked> waiting = new HashMap<>();
  private List<Proposal> proposals = new ArrayList<>();
  private final Map<ReadConsistency, List<Long>> reads = new EnumMap<>(ReadConsistency.class);
  private long nextId;

  PendingRequests(Server server) {
    this.server = server;
  }

  /**
   * Adds a write. Returns whether it is the first request since {@link #inputs}.
   *
   * @param stamp the cluster's time, ms
   */
  boolean write(int client, Call.Write write, long stamp) {
    boolean first = isIdle();
    byte[] payload = CommandCodec.encode(stamp, write.command());
    long value = Registers.valueIn(write.command());
    waiting.put(nextId, new Asked.Write(client, write.number(), value));
    proposals.add(new Proposal(nextId++, payload));
    return first;
  }

  /** Adds a read. Returns whether it is the first request since {@link #inputs}. */
  boolean read(int client, Call.Read read) {
    boolean first = isIdle();
    long floor = server.checks().writes().known();
    waiting.put(nextId, new Asked.Read(client, read.number(), read.key(), floor));
    reads.computeIfAbsent(read.guarantee(), _ -> new ArrayList<>()).add(nextId++);
    return first;
  }

  /**
   * Adds a check whether a read is safe now. Returns whether it is the first request since {@link
   * #inputs}.
   */
  boolean confirm(ReadConsistency guarantee, Consumer<Boolean> callback) {
    boolean first = isIdle();
    waiting.put(nextId, new Asked.Confirmation(callback));
    reads.computeIfAbsent(guarantee, _ -> new ArrayList<>()).add(nextId++);
    return first;
  }

  /** Answers a read from a lease. */
  void readAtOnce(int client, Call.Read read, Snapshot published) {
    server.checks().writes().shown(published.index(), server.checks().writes().known());
    server.coverage().add(Coverage.Counter.READS);
    answer(client, new Call.Shown(read.number(), Registers.show(published, read.key())));
  }

  /** Adds proposals of the process itself. */
  Input own(List<byte[]> payloads) {
    List<Proposal> own = new ArrayList<>();
    for (byte[] payload : payloads) {
      waiting.put(nextId, new Asked.Own());
      own.add(new Proposal(nextId++, payload));
    }
    return new Input.Propose(own);
  }

  Input change(MemberChange change) {
    waiting.put(nextId, new Asked.Change(change));
    return new Input.Change(nextId++, change);
  }

  private boolean isIdle() {
    return proposals.isEmpty() && reads.isEmpty();
  }

  /** Combines the new requests into one input of each kind. */
  List<Input> inputs() {
    List<Input> inputs = new ArrayList<>();
    if (!proposals.isEmpty()) {
      inputs.add(new Input.Propose(proposals));
      proposals = new ArrayList<>();
    }
    for (ReadConsistency each : ReadConsistency.values()) {
      List<Long> ids = reads.remove(each);
      if (ids != null) {
        inputs.add(new Input.Read(ids, each));
      }
    }
    return inputs;
  }

  /**
   * The core has reported the outcome of a request.
   *
   * @param result the result of applying the entry
   */
  void resolved(Output.Resolved resolved, Command.@Nullable Result result) {
    Asked asked = waiting.remove(resolved.id());
    Violation.unless(asked != null, () -> "an outcome without a request: " + resolved);
    Outcome outcome = server.seams().reported(resolved.outcome());
    switch (asked) {
      case Asked.Write write -> written(write, outcome, result);
      case Asked.Read read -> notRead(read, outcome);
      case Asked.Confirmation confirmation -> confirmation.callback().accept(false);
      case Asked.Change change -> changed(change.change(), outcome);
      case Asked.Own _ -> {}
      case null -> {}
    }
  }

  private void written(Asked.Write asked, Outcome outcome, Command.@Nullable Result result) {
    switch (outcome) {
      case Outcome.Committed c -> {
        Violation.unless(
            result != null,
            () -> "entry %d is acknowledged before it is applied".formatted(c.index()));
        server.checks().writes().acknowledged(c.index());
        server.coverage().add(Coverage.Counter.ACKNOWLEDGED);
        if (result != null) {
          answer(asked.client(), new Call.Applied(asked.call(), c.index(), result));
        }
      }
      case Outcome.NotLeader no -> refuse(asked, "not the leader", no.hint());
      case Outcome.Rejected no -> {
        if (no.reason() == Outcome.Reason.STORAGE_FULL) {
          server.coverage().add(Coverage.Counter.REFUSED_BY_FULL_DISK);
        }
        refuse(asked, no.why(), null);
      }
      case Outcome.Indeterminate _ -> answer(asked.client(), new Call.Unknown(asked.call()));
    }
  }

  private void refuse(Asked.Write asked, String why, @Nullable UUID hint) {
    // Another server that was refused may try again.
    if (asked.value() != Registers.NO_VALUE && !server.cluster().isServer(asked.client())) {
      server.checks().writes().refused(asked.value());
    }
    answer(asked.client(), new Call.Refused(asked.call(), why, hint));
  }

  private void notRead(Asked.Read asked, Outcome outcome) {
    UUID hint = outcome instanceof Outcome.NotLeader no ? no.hint() : null;
    answer(asked.client(), new Call.Refused(asked.call(), "read not possible", hint));
  }

  private void changed(MemberChange change, Outcome outcome) {
    server.log(() -> change + " ended with " + outcome);
  }

  /** The core reports that a read can be answered from the published state. */
  void read(Output.SafeRead read, Snapshot published, boolean leads) {
    Asked asked = waiting.remove(read.id());
    if (asked instanceof Asked.Confirmation confirmation) {
      confirmation.callback().accept(true);
      return;
    }
    if (!(asked instanceof Asked.Read waited)) {
      throw new Violation("a read result without a request: " + read);
    }
    Violation.unless(
        published.index() >= read.index(),
        () ->
            "a read requires index %d, but %d is published"
                .formatted(published.index(), read.index()));
    server.checks().writes().shown(published.index(), waited.floor());
    server.coverage().add(Coverage.Counter.READS);
    if (!leads) {
      server.coverage().add(Coverage.Counter.FOLLOWER_READS);
    }
    answer(waited.client(), new Call.Shown(waited.call(), Registers.show(published, waited.key())));
  }

  private void answer(int client, Call call) {
    server.endpoint().answer(client, call);
  }

  /** The log cannot be written. As in the agent, the outcome of all pending requests is unknown. */
  void lost() {
    Outcome unknown =
        server.seams().reported(new Outcome.Indeterminate("the log cannot be written"));
    for (Asked each : waiting.values()) {
      switch (each) {
        case Asked.Write write -> written(write, unknown, null);
        case Asked.Read read -> notRead(read, unknown);
        case Asked.Confirmation _, Asked.Change _, Asked.Own _ -> {}
      }
    }
    waiting.clear();
  }
}
