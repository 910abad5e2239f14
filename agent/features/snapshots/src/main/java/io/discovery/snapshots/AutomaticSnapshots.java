package io.discovery.snapshots;

import io.discovery.api.parts.Fault;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.EarlierStates;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.alerts.Risk;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.WarnOnChange;
import io.discovery.snapshots.archive.ArchiveWriter;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes and removes snapshots on this server, as {@link SnapshotPolicy} decides. Between two runs
 * only a timer exists. Any thread; methods that read files block.
 */
public final class AutomaticSnapshots implements MetricValues.Source, AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.snapshots");

  /** Delay of the first run, ms: the start of an agent is busy enough without it. */
  private static final long FIRST_RUN_MILLIS = 60_000;

  /**
   * Upper bound of the random delay that is added, ms. Otherwise, servers that start together would
   * always write at the same time.
   */
  private static final long SPREAD_MILLIS = 240_000;

  /** Longest time between two runs, ms: other programs may fill the disk. */
  private static final long MAX_PAUSE_MILLIS = 3_600_000;

  /** Delay after a failure, ms. */
  private static final long RETRY_MILLIS = 300_000;

  private static final double MILLIS = 1e3;

  private static final long NEVER = Long.MIN_VALUE;

  private static final String NO_LEADER =
      "snapshots are paused: this server has no leader, so its data may be out of date; start the"
          + " other servers, or repair the network between them";

  private final Duration every;
  private final SnapshotPolicy policy;
  private final SnapshotDirectory directory;
  private final OwnSnapshots own;
  private final CatalogAccess catalog;
  private final Supplier<Cluster> cluster;
  private final LongSupplier clock;
  private volatile String problem = "";
  private final WarnOnChange warning = new WarnOnChange(LOG);
  private volatile boolean hasRun;

  /** The snapshots that the last run found, the newest first. */
  private volatile List<StoredSnapshot> lastSeen = List.of();

  /** Start of the run in progress, ms since the epoch, or {@link #NEVER}. */
  private volatile long runningSince = NEVER;

  /** States that wait to be written. */
  private final Queue<Earlier> earlier = new ConcurrentLinkedQueue<>();

  private record Earlier(EarlierStates.Step step, Snapshot state) {}

  private final Scheduler scheduler;
  private final Loop loop;

  /**
   * The cluster whose state is saved.
   *
   * @param id UUID
   * @param voters {@code ip:port} of each voter
   */
  public record Cluster(String id, List<String> voters) {
    public Cluster {
      voters = List.copyOf(voters);
    }
  }

  /**
   * The state of automatic snapshots.
   *
   * @param stored the stored snapshots, the newest first
   * @param dueMillis when the next snapshot is due, ms since the epoch; 0: at once
   * @param overdue whether an operator should act
   * @param problem why no snapshot was taken when one was due, and the remedy; empty if nothing is
   *     wrong
   */
  public record Status(
      Path directory,
      Duration every,
      List<StoredSnapshot> stored,
      long dueMillis,
      boolean overdue,
      String problem) {
    public Status {
      stored = List.copyOf(stored);
    }
  }

  /**
   * Takes no snapshot before {@link #start}.
   *
   * @param every time between two snapshots
   * @param keep number of snapshots to keep
   * @param clock ms since the epoch
   */
  public AutomaticSnapshots(
      Scheduler scheduler,
      Duration every,
      int keep,
      Path directory,
      CatalogAccess catalog,
      Supplier<Cluster> cluster,
      LongSupplier clock) {
    this.scheduler = scheduler;
    loop = scheduler.loop("snapshots", () -> Duration.ofMillis(run()));
    this.every = every;
    this.policy = new SnapshotPolicy(every, keep);
    this.directory = new SnapshotDirectory(directory);
    this.own = new OwnSnapshots(directory);
    this.catalog = catalog;
    this.cluster = cluster;
    this.clock = clock;
  }

  /** Schedules the first run. */
  public void start() {
    long first = FIRST_RUN_MILLIS + scheduler.random().nextLong(SPREAD_MILLIS);
    loop.wakeWithin(Duration.ofMillis(Math.min(first, every.toMillis())));
  }

  /** Saves the state before a step, so that the step can be undone. Returns at once. */
  void keep(EarlierStates.Step step, Snapshot state) {
    // Each state that waits takes memory, and the first of a series is the one to return to.
    if (earlier.stream().noneMatch(it -> it.step() == step)) {
      earlier.add(new Earlier(step, state));
    }
    loop.wakeWithin(Duration.ZERO);
  }

  /** Takes and removes snapshots as needed; returns the delay until the next run, ms. */
  long run() {
    long now = clock.getAsLong();
    runningSince = now;
    try {
      for (Earlier next = earlier.poll(); next != null; next = earlier.poll()) {
        take(next, now);
      }
      long due = policy.dueAt(now, readStored());
      problem = due <= now ? take(now) : "";
      if (problem.isEmpty()) {
        List<String> surplus = policy.surplus(input(now));
        directory.remove(surplus);
        own.forget(surplus);
        return Math.clamp(policy.dueAt(now, readStored()) - now, 0, MAX_PAUSE_MILLIS);
      }
    } catch (IOException e) {
      problem = directory.problem(e);
    } catch (RuntimeException bug) {
      LOG.log(
          System.Logger.Level.ERROR,
          "the automatic snapshot has failed because of an internal error",
          bug);
      problem =
          "no snapshot was taken because of an internal error ("
              + bug
              + "); see the agent log of this server, and report this bug";
    } finally {
      runningSince = NEVER;
      hasRun = true;
      if (problem.isEmpty()) {
        warning.clear();
      } else {
        warning.warn(problem);
      }
    }
    return Math.min(RETRY_MILLIS, every.toMillis());
  }

  private List<StoredSnapshot> readStored() throws IOException {
    List<StoredSnapshot> now = directory.verified();
    lastSeen = now;
    return now;
  }

  private SnapshotPolicy.Input input(long now) throws IOException {
    long free = directory.free();
    String id = cluster.get().id();
    return new SnapshotPolicy.Input(now, own.among(directory.verified(), id), free, id);
  }

  /** Takes a snapshot; returns the reason if none was taken. */
  private String take(long now) throws IOException {
    PublishedState published = catalog.published();
    if (!published.knownLeader()) {
      return NO_LEADER;
    }
    write(published.snapshot(), now, "", now);
    return "";
  }

  private void take(Earlier next, long now) throws IOException {
    Snapshot state = next.state();
    String id = cluster.get().id();
    // A replay of the log has brought the step again.
    if (readStored().stream()
        .noneMatch(it -> it.verified() && it.cluster().equals(id) && it.index() >= state.index())) {
      long time = Math.min(now, catalog.wallTimes().of(state.clusterTime()));
      write(state, time, "-before-" + next.step().name().toLowerCase(Locale.ROOT), now);
    }
  }

  private void write(Snapshot state, long time, String suffix, long now) throws IOException {
    Cluster current = cluster.get();
    long term = catalog.published().term();
    String name =
        directory.write(
            time,
            state.index() + suffix,
            policy.maxBytes(input(now)),
            out -> ArchiveWriter.write(state, term, current.voters(), current.id(), out));
    own.add(name);
    LOG.log(System.Logger.Level.INFO, "snapshot kept " + directory.path().resolve(name));
  }

  /** The state at this moment. Reads archives that were not read before. */
  public Status status() {
    long now = clock.getAsLong();
    try {
      List<StoredSnapshot> stored = directory.verified();
      String why = problem(now);
      boolean overdue = !why.isEmpty() && policy.isOverdue(now, stored);
      return new Status(directory.path(), every, stored, policy.dueAt(now, stored), overdue, why);
    } catch (IOException e) {
      return new Status(directory.path(), every, List.of(), 0, true, directory.problem(e));
    }
  }

  /**
   * Why a snapshot is overdue, and the remedy; empty if none is. Returns the result of the last
   * run, so that a caller never waits for the disk.
   */
  public String whyOverdue() {
    long now = clock.getAsLong();
    return policy.isOverdue(now, lastSeen) ? problem(now) : "";
  }

  /** Without the cause, which may change with the passing of time. */
  List<Fault> faults() {
    boolean overdue = !whyOverdue().isEmpty();
    if (!hasRun && !overdue) {
      return List.of();
    }
    // The next attempt may succeed, such as after a time without a leader.
    Duration delay = Duration.ofMillis(2 * RETRY_MILLIS);
    return List.of(
        Fault.of(
            Risk.SNAPSHOTS,
            delay,
            overdue,
            "This server has no recent snapshot. \"discovery operator snapshots\" shows cause and"
                + " remedy."));
  }

  private String problem(long now) {
    long since = runningSince;
    return since != NEVER && now - since >= SnapshotPolicy.GRACE_MILLIS
        ? directory.diskTimeout(Duration.ofMillis(now - since))
        : problem;
  }

  /** The file of a snapshot, or null if this server has no snapshot with that name. */
  public @Nullable Path file(String name) {
    return directory.file(name);
  }

  @Override
  public void collect(MetricValues metrics) {
    long now = clock.getAsLong();
    metrics.add(Metric.SNAPSHOT_OVERDUE, !whyOverdue().isEmpty());
    lastSeen.stream()
        .filter(StoredSnapshot::verified)
        .findFirst()
        .ifPresent(last -> {
          metrics.add(Metric.SNAPSHOT_AGE, (now - last.timeMillis()) / MILLIS);
          metrics.add(Metric.SNAPSHOT_BYTES, last.bytes());
        });
  }

  @Override
  public void close() {
    loop.close();
  }
}
