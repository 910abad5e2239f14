package io.discovery.agent.members;

import io.discovery.api.parts.ServerView;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.LeaderTask;
import io.discovery.backend.Leadership;
import io.discovery.backend.PublishedState;
import io.discovery.backend.TopicWakeup;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Topic;
import io.discovery.catalog.expected.TimedMaintenance;
import io.discovery.catalog.leader.AbandonedRestore;
import io.discovery.catalog.leader.ExpiryTimer;
import io.discovery.catalog.leader.GossipOutage;
import io.discovery.catalog.leader.Reconciliation;
import io.discovery.catalog.registry.Node;
import io.discovery.gossip.Member;
import io.discovery.os.Failures;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs {@link Reconciliation} whenever the members, the nodes or the leader change, and writes its
 * commands to the catalog. {@link AbandonedRestore}, {@link TimedMaintenance} and {@link
 * ExpiryTimer} run with it. Any thread; idle while nothing changes.
 */
public final class Reconciler implements LeaderTask.Work, AutoCloseable {
  private static final System.Logger LOG = System.getLogger("io.discovery.members");

  /**
   * Minimum time between two runs if the first had nothing to write, ns. Comparing thousands of
   * nodes after each of many changes would take too much CPU time.
   */
  private static final long PAUSE_NANOS = 100_000_000L;

  /** Time until a failed write is repeated, ns. */
  private static final long RETRY_NANOS = 1_000_000_000L;

  private final CatalogAccess catalog;

  private final AgentStatuses statuses;
  private final Reconciliation reconciliation;
  private final ExpiryTimer expiry = new ExpiryTimer();
  private final AbandonedRestore abandoned = new AbandonedRestore();
  private final LongSupplier clock;
  private final InstantSource wallClock;
  private final LeaderTask task;
  private final TopicWakeup nodes;
  private boolean failing;
  private GossipOutage outage = new GossipOutage();
  private volatile Supplier<Set<String>> heard = Set::of;
  private volatile BooleanSupplier isolated = () -> false;

  /** Earliest time of the next run. */
  private long earliest;

  /**
   * Creates a reconciler; {@link #start} starts it.
   *
   * @param self this agent's node
   * @param reconnect how long the node of a failed agent is kept
   * @param clock monotonic, ns
   */
  public Reconciler(
      CatalogAccess catalog,
      Leadership leadership,
      Node self,
      String datacenter,
      Duration reconnect,
      LongSupplier clock,
      InstantSource wallClock) {
    this.wallClock = wallClock;
    this.clock = clock;

    this.catalog = catalog;

    this.statuses = new AgentStatuses(self, datacenter);
    this.reconciliation = new Reconciliation(reconnect);
    task = new LeaderTask("reconciler", catalog, leadership, this);
    nodes = new TopicWakeup(catalog, new Topic.Nodes(), task);
  }

  /**
   * Starts to compare the catalog with the members.
   *
   * @param servers of the cluster, for an agent without gossip
   */
  public void start(ServerView servers) {
    statuses.found(servers);

    task.wake();
  }

  /** Sets the inputs of {@link GossipOutage}, which may block. */
  public void verifyFailures(Supplier<Set<String>> heardAgents, BooleanSupplier gossipIsolated) {
    heard = heardAgents;
    isolated = gossipIsolated;
  }

  /** Sets the members; does not block. */
  public void found(List<Member> members) {
    statuses.found(members);
    task.wake();
  }

  @Override
  public Duration lead(PublishedState published) {
    long now = clock.getAsLong();
    if (now < earliest) {
      return Duration.ofNanos(earliest - now);
    }
    nodes.renew();
    Reconciliation.Input state = statuses.input(true, catalog.published().snapshot());
    Reconciliation.Output output = outage.reconcile(now, reconciliation, state, heard, isolated);
    List<Command> commands = new ArrayList<>(output.commands());
    Command.RestoreEnd end = abandoned.step(now, state.snapshot().restoring());
    if (end != null) {
      LOG.log(
          System.Logger.Level.WARNING,
          "the restore was aborted, because the rest of the snapshot did not arrive (parts received: %d); start the restore again"
              .formatted(end.parts()));
      commands.add(end);
    }
    if (expiry.isDue(now, state.snapshot())) {
      commands.add(new ExpectedCommands.Expire());
    }
    long time = wallClock.millis();
    long maintenanceEnd = TimedMaintenance.nextEnd(state.snapshot());
    if (maintenanceEnd <= time) {
      commands.add(new ExpectedCommands.EndMaintenance(time));
    }
    if (!commands.isEmpty()) {
      write(commands);
      return Duration.ZERO;
    }
    earliest = clock.getAsLong() + PAUSE_NANOS;
    if (outage.isActive()) {
      return Duration.ofNanos(GossipOutage.STEP_NANOS);
    }
    Duration pause =
        output.wakeAt() == Scheduler.NEVER
            ? Loop.UNTIL_WOKEN
            : Duration.ofNanos(output.wakeAt() - now);
    return Collections.min(List.of(pause, Duration.ofMillis(maintenanceEnd - time)));
  }

  @Override
  public void follow() {
    outage = new GossipOutage();
    long now = clock.getAsLong();
    Reconciliation.Input state = statuses.input(false, catalog.published().snapshot());
    var _ = reconciliation.step(now, state);
    var _ = abandoned.step(now, state.snapshot().restoring());
  }

  private void write(List<Command> commands) {
    try {
      CompletableFuture.allOf(
              commands.stream()
                  .map(each -> catalog.submit(each).toCompletableFuture())
                  .toArray(CompletableFuture[]::new))
          .join();
      failing = false;
    } catch (CompletionException e) {
      LOG.log(
          failing ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
          "cannot write the status of members to the catalog (%s); the agent retries, so no action is needed"
              .formatted(Failures.reason(e)));
      failing = true;
      earliest = clock.getAsLong() + RETRY_NANOS;
    }
  }

  @Override
  public void close() {
    task.close();
  }
}
