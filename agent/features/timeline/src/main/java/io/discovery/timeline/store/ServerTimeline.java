package io.discovery.timeline.store;

import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Fault;
import io.discovery.api.parts.Feature;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.alerts.Risk;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.StorageFull;
import io.discovery.runtime.WarnOnChange;
import io.discovery.timeline.core.Event;
import io.discovery.timeline.core.Gap;
import io.discovery.timeline.core.Position;
import io.discovery.timeline.core.Selection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** The stored timeline in a running server. A failure of its disk is reported, and leaves a gap. */
public final class ServerTimeline implements Feature.Running {
  private static final System.Logger LOG = System.getLogger("io.discovery.timeline");

  /** Two ticks are well within {@link io.discovery.timeline.core.Batches#SILENCE_MILLIS}. */
  private static final Duration TICK = Duration.ofSeconds(5);

  /** Events that take longer to arrive are lost, and a disk that takes longer hangs. */
  private static final Duration OVERDUE = Duration.ofSeconds(30);

  /** Keeps the loop's first step out of the start, and joins the gaps of one catch-up. */
  private static final Duration SETTLE = Duration.ofSeconds(1);

  /** For the current write; the data directory may be deleted next. */
  private static final Duration STOPPING = Duration.ofMillis(200);

  private final AgentParts agent;
  private final Scheduler scheduler;
  private final Path directory;
  private final TimelineStore store;
  private final Backfill backfill;
  private final Loop loop;
  private final WarnOnChange writes = new WarnOnChange(LOG);
  private final WarnOnChange upkeep = new WarnOnChange(LOG);
  private final AtomicBoolean missing = new AtomicBoolean();
  private volatile long nextTick;
  private final AtomicLong recordedIndex = new AtomicLong();

  /** An index whose events had not arrived at a tick, or 0. */
  private long awaited;

  private long awaitedUntil;

  public ServerTimeline(Feature.Host host, Scheduler scheduler) {
    this.scheduler = scheduler;
    agent = host.parts();
    directory = host.data().resolve("timeline");
    Retention retention =
        new Retention(
            Duration.ofDays(host.config().get(TimelineKeys.DAYS)).toMillis(),
            (long) host.config().get(TimelineKeys.MAX_MB) << 20);
    store =
        new TimelineStore(
            directory,
            retention,
            () -> (Files.exists(directory) ? directory : host.data()).toFile().getUsableSpace());
    backfill = new Backfill(agent, store, scheduler);
    nextTick = scheduler.nanos();
    loop = scheduler.loop("timeline-store", this::step);
  }

  /**
   * Stores all events of the entries after one index, up to another. Blocks.
   *
   * @param lastMillis time of the last entry, ms since the epoch
   */
  public void append(long after, long last, long lastMillis, List<Event> events) {
    String cluster = agent.servers().cluster();
    try {
      if (cluster.isEmpty()
          || store.append(
              scheduler.millis(),
              UUID.fromString(cluster),
              after,
              new Position(last, lastMillis),
              events)) {
        lookForMissing();
      }
      recordedIndex.accumulateAndGet(last, Math::max);
      writes.clear();
    } catch (IOException e) {
      warn(writes, e);
    }
  }

  /**
   * Passes the selected events to a reader until that returns false. Any thread; blocks.
   *
   * @return the gaps in the selected time, oldest first
   */
  public List<Gap> scan(Selection selection, Predicate<Event> reader, BooleanSupplier cancelled) {
    try {
      List<Gap> gaps = store.scan(scheduler.millis(), selection, reader, cancelled);
      if (store.hasBadFiles()) {
        lookForMissing();
      }
      return gaps;
    } catch (IOException e) {
      warn(upkeep, e);
      return List.of(new Gap(selection.fromMillis(), selection.toMillis()));
    }
  }

  /** Index of the last log entry whose events can be read. Returns at once. */
  public long recordedIndex() {
    return recordedIndex.get();
  }

  TimelineStore store() {
    return store;
  }

  private void lookForMissing() {
    missing.set(true);
    loop.wakeWithin(SETTLE);
  }

  private Duration step() {
    boolean ticks = scheduler.nanos() >= nextTick;
    if (ticks) {
      nextTick = scheduler.nanos() + TICK.toNanos();
    }
    String cluster = agent.servers().cluster();
    long due = nextTick;
    try {
      if (ticks && !cluster.isEmpty()) {
        confirm(UUID.fromString(cluster));
      }
      store.maintain(scheduler.millis());
      if (!cluster.isEmpty()) {
        due = Math.min(due, backfill.step(UUID.fromString(cluster), missing.getAndSet(false)));
      }
      upkeep.clear();
    } catch (IOException e) {
      warn(upkeep, e);
    }
    return scheduler.until(due);
  }

  /** Records that there is a leader, as soon as the events of the applied entries are stored. */
  private void confirm(UUID cluster) throws IOException {
    PublishedState state = agent.catalog().published();
    long applied = state.snapshot().index();
    if (!state.knownLeader() || applied == 0) {
      awaited = 0;
      return;
    }
    long recorded = recordedIndex.get();
    if (awaited == 0 && recorded < applied) {
      awaited = applied;
      awaitedUntil = scheduler.nanos() + OVERDUE.toNanos();
    }
    if (recorded < awaited && scheduler.nanos() < awaitedUntil) {
      return;
    }
    long index = Math.max(recorded, awaited);
    awaited = 0;
    if (store.confirm(scheduler.millis(), cluster, index)) {
      writes.clear();
    } else {
      missing.set(true);
    }
    recordedIndex.accumulateAndGet(index, Math::max);
  }

  private void warn(WarnOnChange problem, IOException e) {
    problem.warnFirst(
        "the timeline in "
            + directory
            + " may get a gap ("
            + (e instanceof StorageFull ? e.getMessage() : e)
            + "); free space on that disk, and check the owner of the files");
  }

  @Override
  public void addTo(Routes routes) {
    new ExchangeEndpoint(this).addTo(routes);
  }

  @Override
  public void start(Feature.Serving serving) {
    loop.wakeWithin(SETTLE);
  }

  @Override
  public List<Fault> faults() {
    // The loop waits for every write, so it is late if the disk hangs.
    boolean hangs = scheduler.nanos() - nextTick > OVERDUE.toNanos();
    return List.of(
        Fault.of(
            Risk.TIMELINE,
            Fault.USUAL_DELAY,
            hangs || writes.isActive() || upkeep.isActive() || store.hasBadFiles(),
            "this server cannot write or read its timeline, which gets a gap; read its log, and"
                + " check the disk of data_dir"));
  }

  @Override
  public void close() {
    loop.close();
    loop.awaitEnd(STOPPING);
  }
}
