package io.discovery.simulator;

import io.discovery.catalog.Command;
import io.discovery.raft.Entry;
import io.discovery.raft.Message;
import io.discovery.raft.Outcome;
import io.discovery.raft.Output;
import io.discovery.raft.Persist;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The outputs of one step of a core as a series of effects, so that a process can end or pause
 * between any two of them.
 */
final class StepEffects {
  /** Carries out the effects. Each method is one effect. */
  interface Handler {
    void persist(Persist persist);

    void probe();

    void send(Message message);

    void sendWhenDurable(Output.Waiting waiting);

    void restore(long index) throws IOException;

    Command.Result apply(Entry entry);

    void publish();

    void resolved(Output.Resolved resolved, Command.@Nullable Result result);

    void read(Output.SafeRead read);

    void snapshot(Output.SnapshotWanted wanted);

    void chunk(Output.ChunkWanted wanted);

    void store(Output.ChunkToStore chunk);
  }

  /** In the order in which they are carried out. */
  private enum Stage {
    PERSIST,
    PROBE,
    SEND,
    KEEP,
    RESTORE,
    APPLY,
    PUBLISH,
    RESOLVE,
    READ,
    SNAPSHOT,
    CHUNK,
    STORE
  }

  private static final Stage[] STAGES = Stage.values();
  private static final Command.Result[] NO_RESULTS = {};

  private final Output output;
  private final Handler handler;
  private final Command.@Nullable Result[] results;
  private int stage;
  private int at;

  StepEffects(Output output, Handler handler) {
    this.output = output;
    this.handler = handler;
    int entries = output.apply().size();
    results = entries == 0 ? NO_RESULTS : new Command.Result[entries];
  }

  /** Carries out the next effect; returns whether there was one. */
  boolean next() throws IOException {
    while (stage < STAGES.length) {
      Stage current = STAGES[stage];
      if (at < count(current)) {
        act(current, at++);
        return true;
      }
      stage++;
      at = 0;
    }
    return false;
  }

  /** {@link Output#leaseUntil}. */
  long leaseUntil() {
    return output.leaseUntil();
  }

  /** The last entry that the step applies, or 0. */
  long applied() {
    return output.apply().isEmpty() ? 0 : output.apply().getLast().index();
  }

  private boolean changesState() {
    return !output.apply().isEmpty() || output.restored() != Output.NOTHING_RESTORED;
  }

  private int count(Stage current) {
    return switch (current) {
      case PERSIST -> one(output.persist() != null);
      case PROBE -> one(output.probeStorage());
      case SEND -> output.messages().size();
      case KEEP -> output.waiting().size();
      case RESTORE -> one(output.restored() != Output.NOTHING_RESTORED);
      case APPLY -> output.apply().size();
      case PUBLISH -> one(changesState());
      case RESOLVE -> output.outcomes().size();
      case READ -> output.reads().size();
      case SNAPSHOT -> one(output.snapshot() != null);
      case CHUNK -> output.chunks().size();
      case STORE -> one(output.store() != null);
    };
  }

  private static int one(boolean there) {
    return there ? 1 : 0;
  }

  private void act(Stage current, int i) throws IOException {
    switch (current) {
      case PERSIST -> handler.persist(present(output.persist()));
      case PROBE -> handler.probe();
      case SEND -> handler.send(output.messages().get(i));
      case KEEP -> handler.sendWhenDurable(output.waiting().get(i));
      case RESTORE -> handler.restore(output.restored());
      case APPLY -> results[i] = handler.apply(output.apply().get(i));
      case PUBLISH -> handler.publish();
      case RESOLVE -> {
        Output.Resolved resolved = output.outcomes().get(i);
        handler.resolved(resolved, result(resolved));
      }
      case READ -> handler.read(output.reads().get(i));
      case SNAPSHOT -> handler.snapshot(present(output.snapshot()));
      case CHUNK -> handler.chunk(output.chunks().get(i));
      case STORE -> handler.store(present(output.store()));
    }
  }

  private static <T> T present(@Nullable T wanted) {
    if (wanted == null) {
      throw new IllegalStateException("the output was counted, but is missing");
    }
    return wanted;
  }

  /** The result of applying the entry of a proposal. */
  private Command.@Nullable Result result(Output.Resolved resolved) {
    if (!(resolved.outcome() instanceof Outcome.Committed committed) || results.length == 0) {
      return null;
    }
    long i = committed.index() - output.apply().getFirst().index();
    return i < 0 || i >= results.length ? null : results[(int) i];
  }
}
