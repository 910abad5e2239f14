package io.discovery.server;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.AutopilotSettings;
import io.discovery.catalog.Command;
import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.catalog.values.Versioned;
import io.discovery.raft.MemberChange;
import io.discovery.raft.Status;
import io.discovery.raft.persistent.Member;
import io.discovery.rpc.PeerConnections;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.WarnOnChange;
import io.discovery.server.consensus.Consensus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps of {@link Autopilot} and makes the changes that it returns. Any thread; idle while
 * no step is needed.
 */
final class AutopilotLoop {
  private static final System.Logger LOG = System.getLogger("io.discovery.cluster");

  private final Consensus<Command.Result> log;
  private final CatalogAccess catalog;
  private final PeerConnections connections;
  private final ServerMembers serverMembers;
  private final JoinRequest joinRequest;
  private final Autopilot autopilot;
  private final AutopilotSettings configured;
  private final String address;
  private boolean busy;
  private boolean closed;
  private final WarnOnChange replacedSettings = new WarnOnChange(LOG);

  AutopilotLoop(
      Consensus<Command.Result> log,
      CatalogAccess catalog,
      PeerConnections connections,
      ServerMembers serverMembers,
      JoinRequest joinRequest,
      ClusterSettings settings) {
    this.log = log;
    this.catalog = catalog;
    this.connections = connections;
    this.serverMembers = serverMembers;
    this.joinRequest = joinRequest;
    this.autopilot =
        new Autopilot(
            log.identity().server(), settings.address(), settings.expect(), settings.timing());
    this.configured = settings.autopilot();
    this.address = settings.address();
  }

  /** Starts the steps again after a change of the server's status. */
  synchronized void wake() {
    if (!busy && !closed) {
      busy = true;
      later(0);
    }
  }

  private void later(long nanos) {
    Scheduler.SYSTEM.after(Duration.ofNanos(nanos), this::step);
  }

  private synchronized void step() {
    if (closed) {
      return;
    }
    warnOfReplacedSettings();
    Autopilot.Output output = autopilot.step(System.nanoTime(), observation());
    if (output.action() == null && serverMembers.isDuplicated(log.identity().server())) {
      // If the cluster has recorded the other address meanwhile, this server's log cannot show it.
      output = new Autopilot.Output(new Autopilot.Action.ReportAddress(), System.nanoTime());
    }
    if (output.wakeAt() == Autopilot.NEVER) {
      busy = false;
      return;
    }
    var _ =
        perform(output.action()).handle((_, _) -> null).thenRun(() -> later(Autopilot.STEP_NANOS));
  }

  private void warnOfReplacedSettings() {
    if (!configured.equals(AutopilotSettings.DEFAULT) && !configured.equals(settings())) {
      replacedSettings.warn(
          "\"autopilot\" in the configuration is not used, because the cluster has stored other"
              + " settings; change them with `discovery operator autopilot set-config`");
    }
  }

  private CompletionStage<?> perform(Autopilot.@Nullable Action action) {
    return switch (action) {
      case null -> CompletableFuture.completedStage(null);
      case Autopilot.Action.ReportAddress _ -> joinRequest.ask(log.status());
      case Autopilot.Action.Promote c -> {
        LOG.log(System.Logger.Level.INFO, "server becomes a voter" + named(c.server()));
        yield log.change(new MemberChange.Promote(c.server().id()));
      }
      case Autopilot.Action.RemoveReplaced p -> {
        LOG.log(
            System.Logger.Level.WARNING,
            "server removed" + named(p.server()) + ": another server has replaced it");
        yield log.change(new MemberChange.Remove(p.server().id()));
      }
      case Autopilot.Action.RemoveLeft l -> {
        LOG.log(
            System.Logger.Level.INFO,
            "server removed" + named(l.server()) + ": it has left the datacenter");
        yield log.change(new MemberChange.Remove(l.server().id()));
      }
    };
  }

  private static String named(Member server) {
    return " server=%s address=%s".formatted(server.id(), server.address());
  }

  private Autopilot.Observation observation() {
    Status status = log.status();
    Map<UUID, Long> silent = new HashMap<>();
    Map<String, UUID> serverAt = new HashMap<>();
    Map<UUID, MemberStatus> memberStatuses = new HashMap<>();
    for (Member each : status.configuration().members()) {
      long millis = connections.lastContactMillis(each.id());
      if (millis >= 0) {
        silent.put(each.id(), TimeUnit.MILLISECONDS.toNanos(millis));
      }
      MemberStatus memberStatus = serverMembers.memberStatus(each.id());
      if (memberStatus != null) {
        memberStatuses.put(each.id(), memberStatus);
      }
      UUID server = connections.serverAt(each.address());
      if (server != null) {
        serverAt.put(each.address(), server);
      }
    }
    return new Autopilot.Observation(
        status,
        catalog.published().snapshot().index(),
        log.indexes().last(),
        log.matched(),
        silent,
        serverAt,
        memberStatuses,
        catalog.hasCaughtUp(),
        serverMembers.aliveAddresses().stream().anyMatch(each -> !each.equals(address)),
        settings());
  }

  /**
   * Returns the settings on which the cluster has agreed, or this server's configuration if there
   * are none yet.
   */
  AutopilotSettings settings() {
    Versioned<AutopilotSettings> agreed = catalog.published().snapshot().autopilot();
    return agreed == null ? configured : agreed.value();
  }

  /** Returns the health of the members if this server is the leader, else an empty list. */
  synchronized List<Autopilot.Health> health() {
    return autopilot.assess(System.nanoTime(), observation());
  }

  synchronized void close() {
    closed = true;
  }
}
