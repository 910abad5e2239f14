package io.discovery.agent;

import io.discovery.api.parts.Lifecycle;
import io.discovery.backend.CommandFailure;
import io.discovery.config.files.ConfigDirectories;
import io.discovery.document.Problem;
import io.discovery.local.LocalLoop;
import io.discovery.local.puppet.PuppetRuns;
import io.discovery.os.ServiceManager;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import io.discovery.serf.Gossip;
import io.discovery.tls.ProtectedKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Reload, leave and restart of a running agent, requested over HTTP or by signals. Any thread may
 * call the methods; none of them blocks.
 */
final class AgentControl implements Lifecycle {
  /** Time for the HTTP response before the agent stops, ms. */
  private static final long RESPONSE_MILLIS = 200;

  private final AgentBackend backend;
  private final LocalLoop local;
  private final ConfigDirectories definitions;
  private final Gossip members;
  private final ConfigReload reloading;
  private final ProcessExit exit;
  private final Features features;
  private final PuppetRuns puppetRuns;
  private volatile boolean signalled;

  AgentControl(
      AgentBackend backend,
      LocalLoop local,
      ConfigDirectories definitions,
      Gossip members,
      ConfigReload reloading,
      ProcessExit exit,
      Features features,
      PuppetRuns puppetRuns) {
    this.puppetRuns = puppetRuns;
    this.features = features;
    this.backend = backend;
    this.local = local;
    this.definitions = definitions;
    this.members = members;
    this.reloading = reloading;
    this.exit = exit;
  }

  @Override
  public CompletionStage<Reloaded> reload(boolean restarting) {
    return reloading
        .reload(backend, restarting)
        .thenCombine(members.readKeys().thenApply(Reloaded::refusing), Reloaded::and)
        .thenCombine(reloadDefinitions(), Reloaded::and);
  }

  @Override
  public CompletionStage<?> catalogApplied() {
    puppetRuns.catalogApplied();
    return definitions.rescan();
  }

  /**
   * The local state takes its inputs in order, so it has the files of the scan when it has taken
   * the reload. A client that reads right after the answer sees them.
   */
  private CompletionStage<Reloaded> reloadDefinitions() {
    return definitions
        .rescan()
        .thenCompose(quarantined ->
            local.reloaded().thenApplyAsync(_ -> describe(quarantined), Threads.perTask("reload")));
  }

  /** An empty file is named but is no failure, as in Consul: tools create it and fill it later. */
  private static Reloaded describe(Map<String, List<Problem>> quarantined) {
    List<String> refused = new ArrayList<>();
    List<String> empty = new ArrayList<>();
    quarantined.forEach((path, problems) ->
        problems.forEach(each -> (isEmpty(Path.of(path)) ? empty : refused).add(each.toString())));
    return new Reloaded(refused, empty);
  }

  private static boolean isEmpty(Path file) {
    return Files.isRegularFile(file) && file.toFile().length() == 0;
  }

  @Override
  public CompletionStage<@Nullable Void> leave(boolean force) {
    return features.leaving().thenCompose(_ -> leaveCluster(force));
  }

  private CompletionStage<@Nullable Void> leaveCluster(boolean force) {
    return backend
        .leave(force)
        .thenCompose(_ -> leaveGossip())
        .thenRun(() -> afterResponse(exit::left))
        .thenApply(_ -> null);
  }

  /**
   * Stops the local state first: any further write would register the node again, which the servers
   * have just removed. An agent that leaves because of a signal may be started again, and then
   * rejoins its cluster.
   */
  private CompletionStage<@Nullable Void> leaveGossip() {
    return local.stop().thenCompose(_ -> members.leave(!signalled));
  }

  /**
   * Handles a signal: the agent leaves its cluster and stops.
   *
   * @param force stop even if the servers would lose their quorum
   */
  void leaveBySignal(boolean force) {
    if (features.needNode()) {
      // The node stays, so its instances leave DNS only when the servers notice the end.
      backend.connections().closeUnannounced();
      var _ = features.stopping().thenRun(exit::stoppedInTurn);
      return;
    }
    signalled = true;
    var _ =
        features
            .stopping()
            .thenCompose(_ -> leaveCluster(force))
            .whenComplete((_, failure) -> {
              if (failure != null) {
                exit.failed(
                    "a signal told it to leave the cluster, but leaving failed: "
                        + failure.getMessage());
              }
            });
  }

  @Override
  public CompletionStage<@Nullable Void> canRestart() {
    return reloading.validate().thenApply(_ -> null);
  }

  @Override
  public CompletionStage<@Nullable Void> restart() {
    if (ServiceManager.isAvailable()) {
      // The service manager would treat the end of the process as a crash, or wait for it in vain.
      return CompletableFuture.failedStage(
          new CommandFailure(
              CommandFailure.Kind.REFUSED,
              "a service manager runs this agent; restart its unit with \"systemctl restart"
                  + " NAME\" or \"discovery restart -unit=NAME\""));
    }
    return reloading
        .validate()
        .thenRun(() -> afterResponse(() -> announceRestart(exit::restart)))
        .thenApply(_ -> null);
  }

  /**
   * Restarts the agent on its own initiative, also under a service manager. A protected key needs
   * the capability that only a start by the service manager gives.
   */
  void restartInPlace() {
    announceRestart(ProtectedKey.isUsed() ? exit::failForRestart : exit::restart);
  }

  /** Handles a signal: the agent stops, and the service manager starts it again at once. */
  void restartBySignal() {
    announceRestart(exit::stoppedForRestart);
  }

  /** Announces the restart to the members, so that the node keeps its status meanwhile. */
  private void announceRestart(Runnable end) {
    var _ = members.restart().whenComplete((_, _) -> end.run());
  }

  /** Stops the agent after the HTTP response has been sent. */
  private static void afterResponse(Runnable end) {
    Scheduler.SYSTEM.after(Duration.ofMillis(RESPONSE_MILLIS), end);
  }
}
