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
  /** A request that waits for the disk. */
  private sealed interface Job {
    record Write(Persist persist) implements Job {}

    record Store(Output.ChunkToStore chunk) implements Job {}
  }

  final UUID id;
  private final Cluster cluster;
  private final Configuration initial;
  private final WaitingMessages waiting = new WaitingMessages();
  private final Deque<Job> unsynced = new ArrayDeque<>();
  private final MemoryDisk disk = new MemoryDisk();
  private List<Long> state = new ArrayList<>();
  private @Nullable RaftCore core;
  private Status status = new Status(0, Role.FOLLOWER, null, Configuration.NONE, true);
  private long run;
  private long wakeAt = Output.NEVER;
  private boolean syncing;
  private long appliedTerm;

  /** Whether the disk is full. */
  boolean full;

  /** Whether the disk hangs. */
  boolean stuck;

  /** The usual duration of a sync. */
  long syncNanos = Cluster.MILLI / 5;

  /** Feature level that the program supports from the next start on. */
  int features;

  private int supported;

  long applied;
  long starts;

  /** Steps since the last start. */
  long steps;

  long installed;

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
    starts++;
    steps = 0;
    supported = features;
    syncing = false;
    MemoryDisk.Image image = disk.image();
    applied = image.index();
    appliedTerm = image.term();
    state = new ArrayList<>(image.commands());
    Settings settings =
        new Settings(
            id,
            initial,
            cluster.random.nextLong(),
            Cluster.TIMING,
            Cluster.LIMITS,
            supported,
            SafetyRules.OF_RAFT);
    status = new Status(0, Role.FOLLOWER, null, Configuration.NONE, true);
    try {
      core = new RaftCore(settings, disk.restored());
      step(new Input.TimePassed());
    } catch (UnsupportedFeatureLevel e) {
      upgrade();
    }
  }

  /** Restarts the server with a newer program, because it got an entry that it does not support. */
  private void upgrade() {
    if (supported == 1) {
      throw new AssertionError("stopped by a feature level that it supports");
    }
    crash();
    features = 1;
  }

  /** Whether its program does not support the highest feature level. */
  boolean isOutdated() {
    return up() && supported == 0;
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

  /** Ends the process. Some of the requests that were not synced may be on disk, in order. */
  void crash() {
    run++;
    core = null;
    int kept = unsynced.isEmpty() ? 0 : cluster.random.nextInt(unsynced.size() + 1);
    for (int i = 0; i < kept; i++) {
      execute(unsynced.remove());
    }
    unsynced.clear();
    waiting.notPersisted();
    wakeAt = Output.NEVER;
  }

  /**
   * Ends the process and cuts the entries that were being written. Returns whether there were any.
   */
  boolean crashTorn() {
    if (!up() || unsynced.isEmpty()) {
      return false;
    }
    long synced = disk.lastIndex();
    crash();
    return disk.tearTail((int) (disk.lastIndex() - synced));
  }

  void step(Input input) {
    RaftCore running = core;
    if (running == null) {
      return;
    }
    steps++;
    Output output;
    try {
      output = running.step(cluster.world.now(), input);
    } catch (UnsupportedFeatureLevel e) {
      upgrade();
      return;
    }
    cluster.steps++;
    status = output.status();
    if (output.persist() != null) {
      add(new Job.Write(output.persist()));
    }
    if (output.store() != null) {
      add(new Job.Store(output.store()));
    }
    waiting.add(output.waiting());
    send(output.messages());
    output
        .chunks()
        .forEach(wanted -> cluster.world.after(0, inThisRun(() -> step(disk.read(wanted)))));
    if (output.restored() != Output.NOTHING_RESTORED) {
      restore(output.restored());
    }
    apply(output.apply());
    recordOutcomes(output);
    cluster.properties.status(this);
    if (output.probeStorage()) {
      cluster.world.after(Cluster.MILLI, inThisRun(() -> step(new Input.StorageProbed(!full))));
    }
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

  private void restore(long index) {
    MemoryDisk.Image image = disk.image();
    if (image.index() != index) {
      throw new AssertionError("the snapshot on disk is not the one to be installed");
    }
    cluster.properties.restored(image);
    state = new ArrayList<>(image.commands());
    applied = index;
    appliedTerm = image.term();
    installed++;
  }

  private void apply(List<Entry> entries) {
    for (Entry entry : entries) {
      cluster.properties.applied(this, entry);
      if (entry.kind() == Entry.Kind.COMMAND) {
        state.add(RaftProperties.command(entry));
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
      cluster.properties.resolved(each.outcome());
    }
    for (Output.SafeRead each : output.reads()) {
      reads.put(each.id(), each.index());
      cluster.properties.read(each.id(), applied);
    }
  }

  private void snapshot(Output.SnapshotWanted wanted) {
    MemoryDisk.Image image =
        new MemoryDisk.Image(
            wanted.index(), wanted.term(), wanted.configuration(), List.copyOf(state));
    cluster.world.after(
        5 * Cluster.MILLI,
        inThisRun(
            () -> {
              if (full) {
                step(new Input.SnapshotFailed());
              } else {
                disk.save(image);
                step(new Input.SnapshotTaken(image.index(), image.bytes().length));
              }
            }));
  }

  private void wake(long when) {
    if (when == wakeAt || when == Output.NEVER) {
      return;
    }
    wakeAt = when;
    cluster.world.after(
        Math.max(0, when - cluster.world.now()),
        inThisRun(
            () -> {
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

  private void add(Job job) {
    unsynced.add(job);
    sync();
  }

  /** Group commit: all waiting requests are synced together. */
  private void sync() {
    if (syncing || stuck) {
      return;
    }
    syncing = true;
    boolean slow = cluster.chance(cluster.faults.slowDisk());
    long takes = slow ? cluster.random.nextLong(80 * Cluster.MILLI) : syncNanos;
    cluster.world.after(takes, inThisRun(this::synced));
  }

  private void synced() {
    syncing = false;
    if (stuck) {
      return;
    }
    List<Job> group = new ArrayList<>(unsynced);
    unsynced.clear();
    if (full) {
      waiting.notPersisted();
    }
    for (Job job : group) {
      if (!full) {
        execute(job);
      }
      step(answer(job));
    }
  }

  private void execute(Job job) {
    switch (job) {
      case Job.Write w -> disk.write(w.persist());
      case Job.Store s -> disk.store(s.chunk());
    }
  }

  private Input answer(Job job) {
    return switch (job) {
      case Job.Write w when full -> new Input.NotPersisted(w.persist().term(), "disk full");
      case Job.Write w -> {
        cluster.properties.persisted(this);
        Input.Persisted done = new Input.Persisted(w.persist().term(), w.persist().index());
        send(waiting.persisted(done));
        yield done;
      }
      case Job.Store s when full -> new Input.ChunkNotStored(s.chunk().index());
      case Job.Store s ->
          new Input.ChunkStored(s.chunk().index(), s.chunk().offset() + s.chunk().bytes().length);
    };
  }

  /** The disk continues to work. */
  void unstick() {
    stuck = false;
    if (!unsynced.isEmpty()) {
      sync();
    }
  }
}
