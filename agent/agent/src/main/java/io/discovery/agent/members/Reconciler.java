package io.discovery.agent.members;

import io.discovery.api.parts.ServerView;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.LeaderTask;
import io.discovery.backend.Leadership;
import io.discovery.backend.PublishedState;
import io.discovery.backend.TopicWakeup;
import io.discovery.catalog.Command;
import io.discovery.catalog.ExpectedCommands;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.change.expected.TimedMaintenance;
import io.discovery.catalog.leader.AbandonedRestore;
import io.discovery.catalog.leader.ContactReport;
import io.discovery.catalog.leader.Doubt;
import io.discovery.catalog.leader.Evidence;
import io.discovery.catalog.leader.ExpiryTimer;
import io.discovery.catalog.leader.HealthTrust;
import io.discovery.catalog.leader.Reconciliation;
import io.discovery.catalog.registry.Node;
import io.discovery.gossip.Member;
import io.discovery.os.Failures;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.WarnOnChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link HealthTrust} whenever the members, the nodes or the leader change, and writes its
 * commands to the catalog. {@link AbandonedRestore}, {@link TimedMaintenance} and {@link
 * ExpiryTimer} run with it. Any thread; no step blocks.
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

  /** A question of the core, with the members at that time: no answer may be older than they. */
  private record Inquiry(Reconciliation.Input members, CompletableFuture<Evidence> answer) {}

  private final Scheduler scheduler;
  private final CatalogAccess catalog;
  private final AgentStatuses statuses;
  private final HealthTrust trust;
  private final Supplier<CompletableFuture<ContactReport>> contacts;
  private final Supplier<CompletableFuture<Boolean>> isolated;
  private final ExpiryTimer expiry = new ExpiryTimer();
  private final AbandonedRestore abandoned = new AbandonedRestore();
  private final WarnOnChange failure = new WarnOnChange(LOG);
  private final LeaderTask task;
  private final TopicWakeup nodes;
  private volatile SortedMap<String, Doubt> doubts = Collections.emptySortedMap();
  private @Nullable Inquiry inquiry;
  private @Nullable CompletableFuture<?> writes;

  /** Earliest time of the next run. */
  private long earliest;

  /**
   * Creates a reconciler; {@link #start} starts it.
   *
   * @param self this agent's node
   * @param contacts asks all servers
   * @param isolated probes whether gossip reaches no other member
   */
  public Reconciler(
      Scheduler scheduler,
      CatalogAccess catalog,
      Leadership leadership,
      Node self,
      String datacenter,
      HealthTrust trust,
      Supplier<CompletableFuture<ContactReport>> contacts,
      Supplier<CompletableFuture<Boolean>> isolated) {
    this.scheduler = scheduler;
    this.catalog = catalog;
    this.trust = trust;
    this.contacts = contacts;
    this.isolated = isolated;
    statuses = new AgentStatuses(self, datacenter);
    task = new LeaderTask("reconciler", catalog, leadership, scheduler, this);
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

  /** See {@link HealthTrust#doubts}. */
  public SortedMap<String, Doubt> doubts() {
    return doubts;
  }

  /** Sets the members; does not block. */
  public void found(List<Member> members) {
    statuses.found(members);
    task.wake();
  }

  @Override
  public Duration lead(PublishedState published) {
    Inquiry asked = inquiry;
    if ((writes != null && !writes.isDone()) || (asked != null && !asked.answer().isDone())) {
      return Loop.UNTIL_WOKEN;
    }
    long now = scheduler.nanos();
    finishWrites(now);
    if (now < earliest) {
      return Duration.ofNanos(earliest - now);
    }
    inquiry = null;
    nodes.renew();
    Snapshot state = catalog.published().snapshot();
    Reconciliation.Input current = statuses.input(true, state);
    Reconciliation.Input members = asked == null ? current : asked.members();
    HealthTrust.Output output =
        trust.step(
            now,
            new Reconciliation.Input(true, state, members.self(), members.agents(), members.all()),
            asked == null ? Evidence.NONE : asked.answer().join());
    doubts = trust.doubts();
    if (output.question() != null) {
      inquiry = new Inquiry(members, ask(output.question()));
      return until(inquiry.answer());
    }
    List<Command> commands = new ArrayList<>(output.commands());
    addTimeouts(now, state, commands);
    long time = scheduler.millis();
    long maintenanceEnd = TimedMaintenance.nextEnd(state);
    if (maintenanceEnd <= time) {
      commands.add(new ExpectedCommands.EndMaintenance(time));
    }
    if (!commands.isEmpty()) {
      writes =
          CompletableFuture.allOf(
              commands.stream()
                  .map(each -> catalog.submit(each).toCompletableFuture())
                  .toArray(CompletableFuture[]::new));
      return until(writes);
    }
    earliest = scheduler.nanos() + PAUSE_NANOS;
    long wakeAt = members.agents().equals(current.agents()) ? output.wakeAt() : earliest;
    return Collections.min(
        List.of(scheduler.until(wakeAt), Duration.ofMillis(maintenanceEnd - time)));
  }

  private Duration until(CompletableFuture<?> done) {
    var _ = done.whenComplete((_, _) -> task.wake());
    return Loop.UNTIL_WOKEN;
  }

  private CompletableFuture<Evidence> ask(Evidence.Question question) {
    return question == Evidence.Question.CONTACTS
        ? contacts.get().thenApply(report -> new Evidence(report, null))
        : isolated
            .get()
            .thenComposeAsync(
                alone -> contacts.get().thenApply(report -> new Evidence(report, alone)),
                scheduler.shared());
  }

  private void addTimeouts(long now, Snapshot state, List<Command> commands) {
    Command.RestoreEnd end = abandoned.step(now, state.restoring());
    if (end != null) {
      LOG.log(
          System.Logger.Level.WARNING,
          "the restore was aborted, because the rest of the snapshot did not arrive (parts received: %d); start the restore again"
              .formatted(end.parts()));
      commands.add(end);
    }
    if (expiry.isDue(now, state)) {
      commands.add(new ExpectedCommands.Expire());
    }
  }

  @Override
  public void follow() {
    inquiry = null;
    long now = scheduler.nanos();
    finishWrites(now);
    Snapshot state = catalog.published().snapshot();
    var _ = trust.step(now, statuses.input(false, state), Evidence.NONE);
    doubts = trust.doubts();
    var _ = abandoned.step(now, state.restoring());
  }

  private void finishWrites(long now) {
    CompletableFuture<?> last = writes;
    if (last == null || !last.isDone()) {
      return;
    }
    writes = null;
    try {
      last.join();
      failure.clear();
    } catch (CompletionException e) {
      failure.warnFirst(
          "cannot write the status of members to the catalog (%s); the agent retries, so no action is needed"
              .formatted(Failures.reason(e)));
      earliest = now + RETRY_NANOS;
    }
  }

  @Override
  public void close() {
    task.close();
  }
}
