package io.discovery.fleet;

import io.discovery.api.parts.AgentParts;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.fleet.part.FleetCommands;
import io.discovery.runtime.retry.Backoff;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends the reports of this machine to the servers, one at a time. Belongs to one loop. */
final class Reporter {
  /** A step looks at the times of four files. A run is reported before a failure is notified. */
  static final Duration INTERVAL = Duration.ofSeconds(2);

  /** The interval while the agent waits to stop. */
  private static final Duration FINISHING = Duration.ofMillis(10);

  /** Longest pause after a failure. */
  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  private record Sent(FleetCommands report, CompletableFuture<CatalogAccess.Applied> result) {}

  private final AgentParts agent;
  private final Function<Command, CompletionStage<CatalogAccess.Applied>> servers;
  private final RunReports runs;
  private final LookupReports lookups;
  private final Backoff pauses = new Backoff(INTERVAL, MAX_PAUSE);
  private final CompletableFuture<Boolean> finished = new CompletableFuture<>();
  private volatile boolean finishing;
  private @Nullable Sent sent;
  private long pausedUntil;
  private long nodeCreated;
  private long history;

  Reporter(
      AgentParts agent,
      Path puppetState,
      Path data,
      Function<Command, CompletionStage<CatalogAccess.Applied>> servers) {
    this.agent = agent;
    this.servers = servers;
    runs = new RunReports(agent.node(), puppetState, data);
    lookups = new LookupReports(agent.node(), agent.datacenter());
  }

  /**
   * Collects what is new, and sends what is due. Blocks on Puppet's files.
   *
   * @param nanos the monotonic clock
   * @param millis the wall clock
   */
  Duration step(long nanos, long millis) {
    boolean hurries = finishing && !finished.isDone();
    long seconds = millis / 1000;
    settle(nanos);
    runs.read(agent.local().view().definitions().values());
    lookups.collect(agent.lookups(), seconds);
    if (sent == null && nanos >= pausedUntil && followNode()) {
      FleetCommands due = runs.due(seconds);
      due = due == null ? lookups.due(nanos, seconds, hurries) : due;
      sent = due == null ? null : new Sent(due, servers.apply(due).toCompletableFuture());
    }
    if (hurries && (sent == null || pauses.hasBegun())) {
      finished.complete(true);
    }
    return hurries ? FINISHING : INTERVAL;
  }

  /** Completes when the next steps have sent all that is new, or cannot. Any thread. */
  CompletionStage<?> finish() {
    finishing = true;
    return finished;
  }

  private void settle(long nanos) {
    Sent ended = sent;
    if (ended == null || !ended.result().isDone()) {
      return;
    }
    sent = null;
    if (ended.result().isCompletedExceptionally()
        || !(ended.result().join().result() instanceof Command.Result.Done)) {
      // The registration of the node fails for the same reasons, and logs them.
      pausedUntil = nanos + pauses.next().toNanos();
      return;
    }
    pauses.reset();
    if (ended.report() instanceof FleetCommands.ReportPuppet report) {
      runs.accepted(report);
    } else if (ended.report() instanceof FleetCommands.ReportLookups report) {
      lookups.accepted(report, nanos);
    }
  }

  /** Returns whether this machine has its node. A new node may be in a cluster without records. */
  private boolean followNode() {
    // Servers that were rebuilt or reverted may give the node the same index again.
    long now = agent.catalog().history();
    nodeCreated = now == history ? nodeCreated : 0;
    history = now;
    NodeEntry node = agent.state().registry().findNode(agent.node());
    if (node == null || !node.node().value().id().equals(agent.info().identity().nodeId())) {
      return false;
    }
    if (nodeCreated != node.node().createIndex()) {
      nodeCreated = node.node().createIndex();
      runs.repeat();
      lookups.repeat();
    }
    return true;
  }
}
