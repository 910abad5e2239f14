package io.discovery.agent.members;

import io.discovery.api.ServerView;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.backend.sessions.Leadership;
import io.discovery.catalog.Command;
import io.discovery.catalog.Node;
import io.discovery.catalog.Topic;
import io.discovery.catalog.leader.AbandonedRestore;
import io.discovery.catalog.leader.Reconciliation;
import io.discovery.gossip.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link Reconciliation} whenever the members, the nodes or the leader change, and writes its
 * commands to the catalog. {@link AbandonedRestore} runs with it. Any thread; idle while nothing
 * changes.
 */
public final class Reconciler implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.members");

  /**
   * Minimum time between two runs if the first had nothing to write, ns. Comparing thousands of
   * nodes after each of many changes would take too much CPU time.
   */
  private static final long PAUSE_NANOS = 100_000_000L;

  /** Time until a failed write is repeated, ns. */
  private static final long RETRY_NANOS = 1_000_000_000L;

  private static final long NEVER = Long.MAX_VALUE;

  private final CatalogAccess catalog;
  private final Leadership leadership;
  private final AgentStatuses statuses;
  private final Reconciliation reconciliation;
  private final AbandonedRestore abandoned = new AbandonedRestore();
  private final LongSupplier clock;
  private final long start;
  private final Map<Topic, CatalogAccess.Watch> watches = new HashMap<>();
  private boolean running;
  private boolean failing;
  private boolean closed;

  /** Time of the next run, and its earliest time. */
  private long due = NEVER;

  private long earliest;

  /**
   * Creates a reconciler; {@link #start} starts it.
   *
   * @param self this agent's node
   * @param reconnect how long the node of a failed agent is kept
   */
  public Reconciler(
      CatalogAccess catalog,
      Leadership leadership,
      Node self,
      String datacenter,
      Duration reconnect) {
    this(catalog, leadership, self, datacenter, reconnect, System::nanoTime);
  }

  /**
   * @param clock monotonic, ns
   */
  Reconciler(
      CatalogAccess catalog,
      Leadership leadership,
      Node self,
      String datacenter,
      Duration reconnect,
      LongSupplier clock) {
    this.clock = clock;
    this.start = clock.getAsLong();
    this.catalog = catalog;
    this.leadership = leadership;
    this.statuses = new AgentStatuses(self, datacenter);
    this.reconciliation = new Reconciliation(reconnect);
  }

  /**
   * Starts to compare the catalog with the members.
   *
   * @param servers of the cluster, for an agent without gossip
   */
  public void start(ServerView servers) {
    statuses.found(servers);
    watch(new Topic.Leader());
    watch(new Topic.Nodes());
    runAt(0);
  }

  /** Sets the members; does not block. */
  public void found(List<Member> members) {
    statuses.found(members);
    runAt(0);
  }

  private synchronized void watch(Topic topic) {
    if (!closed) {
      long index = catalog.published().snapshot().indexOf(topic);
      Runnable changed =
          () -> {
            var _ = CompletableFuture.runAsync(() -> changed(topic));
          };
      watches.put(topic, catalog.watch(topic, index, changed));
    }
  }

  private void changed(Topic topic) {
    watch(topic);
    if (leadership.leads(catalog.published())) {
      runAt(0);
    }
  }

  private long now() {
    return clock.getAsLong() - start;
  }

  private synchronized void runAt(long time) {
    if (time >= due || closed) {
      return;
    }
    due = time;
    if (!running) {
      schedule();
    }
  }

  private void schedule() {
    long time = Math.max(due, earliest);
    Executor later =
        CompletableFuture.delayedExecutor(Math.max(0, time - now()), TimeUnit.NANOSECONDS);
    long scheduled = due;
    var _ = CompletableFuture.runAsync(() -> run(scheduled), later).exceptionally(this::failed);
  }

  /** Logs an unexpected exception and schedules the next run. */
  private @Nullable Void failed(Throwable why) {
    LOG.log(System.Logger.Level.ERROR, "failed to compare the catalog with the members", why);
    finished(0, why);
    return null;
  }

  /**
   * @param scheduled value of {@link #due} when this run was scheduled; an earlier run may have
   *     replaced it
   */
  private void run(long scheduled) {
    synchronized (this) {
      if (closed || running || scheduled != due) {
        return;
      }
      running = true;
      due = NEVER;
    }
    Reconciliation.Input state = state();
    Reconciliation.Output output = reconciliation.step(now(), state);
    // The first entry of a log triggers no watch, because no topic has a lower index.
    boolean first = !state.leads() && state.snapshot().index() <= 1;
    long next = first ? now() + RETRY_NANOS : output.wakeAt();
    List<CompletableFuture<?>> written = new ArrayList<>();
    for (Command each : output.commands()) {
      written.add(catalog.submit(each).toCompletableFuture());
    }
    Command.RestoreEnd end = abandoned.step(now(), state.snapshot().restoring());
    if (end != null && state.leads()) {
      LOG.log(
          System.Logger.Level.WARNING,
          "restore aborted parts=%d: no further parts arrived; start the restore again"
              .formatted(end.parts()));
      written.add(catalog.submit(end).toCompletableFuture());
    }
    var _ =
        CompletableFuture.allOf(written.toArray(CompletableFuture[]::new))
            .whenComplete((_, failure) -> finished(written.isEmpty() ? next : 0, failure));
  }

  private Reconciliation.Input state() {
    PublishedState published = catalog.published();
    AgentStatuses.Present present = statuses.now();
    return new Reconciliation.Input(
        leadership.leads(published),
        published.snapshot(),
        statuses.self(),
        present.agents(),
        present.all());
  }

  /**
   * @param next time of the next run; 0 for an immediate run after a write
   */
  private synchronized void finished(long next, @Nullable Throwable failure) {
    running = false;
    if (failure != null) {
      LOG.log(
          failing ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
          "statuses of members not written to the catalog why=%s; the agent retries, no action is needed"
              .formatted(failure.getMessage()));
      earliest = now() + RETRY_NANOS;
    } else {
      earliest = next == 0 ? 0 : now() + PAUSE_NANOS;
    }
    failing = failure != null;
    due = Math.min(due, next);
    if (!closed) {
      schedule();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    watches.values().forEach(CatalogAccess.Watch::cancel);
  }
}
