package io.discovery.raft;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.Persist;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One server of a {@link Cluster}: a core, and a disk that keeps what was synced. */
final class Server {

  final UUID id;
  private final Cluster cluster;
  private final Configuration initial;
  private final WaitingMessages waiting = new WaitingMessages();
  private final Deque<Runnable> unsynced = new ArrayDeque<>();
  private final MemoryDisk disk = new MemoryDisk();
  private List<Long> state = new ArrayList<>();
  private @Nullable RaftCore core;
  private Status status = new Status(0, Role.FOLLOWER, null, Configuration.NONE, true);
  private long run;
  private long wakeAt = Output.NEVER;
  private boolean syncing;
  private long appliedTerm;

  /** Whether the disk hangs. */
  boolean stuck;

  /** The usual duration of a sync. */
  long syncNanos = Cluster.MILLI / 5;

  private long applied;

  /** Outcomes of proposals and failed reads. */
  final Map<Long, Outcome> outcomes = new HashMap<>();

  /** Index at which a read was answered. */
  final Map<Long, Long> reads = new HashMap<>();

  /** All messages sent since the start, newest last; for tests that check them. */
  final List<Message> sent = new ArrayList<>();

  Server(Cluster cluster, UUID id, Configuration initial) {
    this.cluster = cluster;
    this.id = id;
    this.initial = initial;
  }

  void start() {
    run++;
    syncing = false;
    restore();
    Settings settings =
        new Settings(
            id,
            initial,
            cluster.random.nextLong(),
            Cluster.TIMING,
            Cluster.LIMITS,
            0,
            SafetyRules.OF_RAFT);
    status = new Status(0, Role.FOLLOWER, null, Configuration.NONE, true);
    core = new RaftCore(settings, disk.restored());
    step(new Input.TimePassed());
  }

  private void restore() {
    MemoryDisk.Image image = disk.image();
    applied = image.index();
    appliedTerm = image.term();
    state = new ArrayList<>(image.commands());
  }

  boolean up() {
    return core != null;
  }

  Status status() {
    return status;
  }

  boolean committedOwnTerm() {
    return status.leads() && appliedTerm == status.term();
  }

  MemoryDisk disk() {
    return disk;
  }

  /** The applied commands, in order. */
  List<Long> state() {
    return state;
  }

  /** Ends the process. Requests that were not synced are lost. */
  void crash() {
    run++;
    core = null;
    unsynced.clear();
    waiting.notPersisted();
    wakeAt = Output.NEVER;
  }

  void step(Input input) {
    RaftCore running = core;
    if (running == null) {
      return;
    }
    Output output = running.step(cluster.world.now(), input);
    status = output.status();
    Persist persist = output.persist();
    if (persist != null) {
      add(() -> write(persist));
    }
    Output.ChunkToStore chunk = output.store();
    if (chunk != null) {
      add(() -> step(disk.store(chunk)));
    }
    waiting.add(output.waiting());
    send(output.messages());
    output
        .chunks()
        .forEach(wanted -> cluster.world.after(0, inThisRun(() -> step(disk.read(wanted)))));
    if (output.restored() != Output.NOTHING_RESTORED) {
      restore();
    }
    apply(output.apply());
    recordOutcomes(output);
    Output.SnapshotWanted wanted = output.snapshot();
    if (wanted != null) {
      snapshot(wanted);
    }
    if (!output.apply().isEmpty()) {
      step(new Input.Applied(applied));
    } else {
      wake(output.wakeAt());
    }
  }

  private void apply(List<Entry> entries) {
    for (Entry entry : entries) {
      if (entry.kind() == Entry.Kind.COMMAND) {
        state.add(Cluster.command(entry));
      }
      applied = entry.index();
      appliedTerm = entry.term();
    }
  }

  private void recordOutcomes(Output output) {
    for (Output.Resolved each : output.outcomes()) {
      if (outcomes.put(each.id(), each.outcome()) != null) {
        throw new AssertionError("a proposal ends once");
      }
    }
    output.reads().forEach(each -> reads.put(each.id(), each.index()));
  }

  private void snapshot(Output.SnapshotWanted wanted) {
    MemoryDisk.Image image =
        new MemoryDisk.Image(
            wanted.index(), wanted.term(), wanted.configuration(), List.copyOf(state));
    cluster.world.after(
        5 * Cluster.MILLI,
        inThisRun(() -> {
          disk.save(image);
          step(new Input.SnapshotTaken(image.index(), image.bytes().length));
        }));
  }

  private void wake(long when) {
    if (when == wakeAt || when == Output.NEVER) {
      return;
    }
    wakeAt = when;
    cluster.world.after(
        Math.max(0, when - cluster.world.now()),
        inThisRun(() -> {
          if (wakeAt == when) {
            wakeAt = Output.NEVER;
            step(new Input.TimePassed());
          }
        }));
  }

  private void send(List<Message> messages) {
    sent.addAll(messages);
    messages.forEach(cluster::post);
  }

  private Runnable inThisRun(Runnable what) {
    long scheduledIn = run;
    return () -> {
      if (run == scheduledIn) {
        what.run();
      }
    };
  }

  private void add(Runnable job) {
    unsynced.add(job);
    sync();
  }

  /** Group commit: all waiting requests are synced together. */
  private void sync() {
    if (syncing || stuck) {
      return;
    }
    syncing = true;
    cluster.world.after(syncNanos, inThisRun(this::synced));
  }

  private void synced() {
    syncing = false;
    if (stuck) {
      return;
    }
    List<Runnable> group = List.copyOf(unsynced);
    unsynced.clear();
    group.forEach(Runnable::run);
  }

  private void write(Persist persist) {
    disk.write(persist);
    Input.Persisted done = new Input.Persisted(persist.term(), persist.index());
    send(waiting.persisted(done));
    step(done);
  }

  /** The disk continues to work. */
  void unstick() {
    stuck = false;
    if (!unsynced.isEmpty()) {
      sync();
    }
  }
}
