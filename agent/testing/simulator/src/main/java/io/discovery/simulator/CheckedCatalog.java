package io.discovery.simulator;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.raft.Output;
import io.discovery.raft.Status;
import io.discovery.raft.persistent.Entry;
import io.discovery.rolling.part.RollingPart;
import io.discovery.server.consensus.StateMachine;
import io.discovery.server.replica.Applier;
import io.discovery.world.Violation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;

/** Compares the entries and states of one process with the {@link CommittedHistory}. */
final class CheckedCatalog implements Applier {
  /** No simulated client takes a turn, but this part also follows the failures of nodes. */
  static final Parts PARTS = Parts.of(List.of(new RollingPart()));

  static final Snapshot EMPTY = PARTS.beginning();

  /** So few that a small state already has several parts. */
  private static final int PART_BYTES = 256;

  private final Server server;
  private final ServerProcess process;
  private List<Entry> committed = List.of();
  private long term;
  private long index;
  private long publishedIndex;

  CheckedCatalog(Server server, ServerProcess process) {
    this.server = server;
    this.process = process;
  }

  /** The last entry that was applied. */
  long index() {
    return index;
  }

  /** The core has asked to apply the entries of this output. */
  void expect(long currentTerm, Output output) {
    term = currentTerm;
    committed = output.apply();
  }

  @Override
  public Parts parts() {
    return PARTS;
  }

  @Override
  public ApplyResult command(Snapshot before, long at, byte[] payload) {
    process.effect();
    server.coverage().add(Coverage.Counter.APPLIED);
    Entry entry = committed.get(Math.toIntExact(at - committed.getFirst().index()));
    index = at;
    return server.checks().history().applied(server.slot, term, before, entry).outcome();
  }

  @Override
  public Snapshot termStart(Snapshot before, long at) {
    return command(before, at, new byte[0]).next();
  }

  @Override
  public Snapshot configuration(Snapshot before, long at, int featureLevel) {
    return termStart(before, at);
  }

  /** Returns the state machine with checks around it. */
  StateMachine<Command.Result> around(StateMachine<Command.Result> machine) {
    return new Checked(machine);
  }

  private final class Checked implements StateMachine<Command.Result> {
    private final StateMachine<Command.Result> machine;

    Checked(StateMachine<Command.Result> machine) {
      this.machine = machine;
    }

    @Override
    public void restore(long at, long entryTerm, InputStream in) throws IOException {
      machine.restore(at, entryTerm, in);
      index = at;
      server.coverage().add(Coverage.Counter.RESTORED_SNAPSHOTS);
    }

    @Override
    public void receive(long at, long entryTerm, InputStream in) throws IOException {
      machine.receive(at, entryTerm, in);
    }

    @Override
    public void installReceived(long at) {
      process.effect();
      machine.installReceived(at);
      index = at;
    }

    @Override
    public Command.Result apply(long at, long entryTerm, byte[] payload) {
      return machine.apply(at, entryTerm, payload);
    }

    @Override
    public Command.Result configured(long at, long entryTerm, int featureLevel) {
      return machine.configured(at, entryTerm, featureLevel);
    }

    @Override
    public void publish(Status status) {
      process.effect();
      machine.publish(status);
      Snapshot state = process.published();
      Violation.unless(
          state.index() == index && index >= publishedIndex,
          () ->
              "index %d is published after %d, with %d applied"
                  .formatted(state.index(), publishedIndex, index));
      publishedIndex = index;
      server.checks().history().check(state);
      process.effect();
    }

    @Override
    public SnapshotWriter snapshot() {
      process.effect();
      return new SmallParts(machine.snapshot());
    }
  }

  /** Divides the parts of a snapshot, so that faults fall between them. */
  private static final class SmallParts implements StateMachine.SnapshotWriter {
    private final StateMachine.SnapshotWriter whole;
    private ByteBuffer part = ByteBuffer.allocate(0);
    private boolean more = true;

    SmallParts(StateMachine.SnapshotWriter whole) {
      this.whole = whole;
    }

    @Override
    public boolean writePart(OutputStream out) throws IOException {
      if (!part.hasRemaining()) {
        ByteArrayOutputStream next = new ByteArrayOutputStream();
        more = whole.writePart(next);
        part = ByteBuffer.wrap(next.toByteArray());
      }
      byte[] bytes = new byte[Math.min(PART_BYTES, part.remaining())];
      part.get(bytes);
      out.write(bytes);
      return more || part.hasRemaining();
    }
  }
}
