package io.discovery.agent;

import io.discovery.agent.info.SelfInfo;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.config.AgentConfig;
import io.discovery.document.text.Phrases;
import io.discovery.local.LocalAgent;
import io.discovery.localstate.LocalView;
import io.discovery.os.ServiceManager;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports the status of the agent to the service manager, if there is one; {@code systemctl status}
 * shows it. The status is updated when the catalog's view of this node changes, so an idle agent
 * does not wake up.
 */
final class StatusReport {
  private final CatalogAccess catalog;
  private final LocalAgent local;
  private final AgentConfig config;
  private final @Nullable ServiceManager manager;
  private volatile int quarantined;
  private volatile boolean stopped;

  StatusReport(CatalogAccess catalog, LocalAgent local, AgentConfig config) {
    this.catalog = catalog;
    this.local = local;
    this.config = config;
    this.manager = ServiceManager.ofEnvironment(this::line);
  }

  /**
   * Reports that the agent is ready.
   *
   * @param loaded completes when the definitions of the start are in the local state
   */
  void serving(CompletionStage<?> loaded) {
    ServiceManager notified = manager;
    if (notified != null) {
      var _ =
          loaded.thenRun(() -> {
            notified.ready();
            watch(notified);
          });
    }
  }

  /** Starts the {@link Watchdog} if the service manager asks for one. */
  void startWatchdog(Supplier<Map<String, Watchdog.Probe>> probes, ShutdownStack parts)
      throws IOException {
    Duration timeout = ServiceManager.watchdogTimeout(System.getenv()).orElse(null);
    if (manager != null && timeout != null) {
      parts.run("watchdog", new Watchdog(probes.get(), timeout, manager::alive));
    }
  }

  /** Updates the status after a change of definitions, with the number of refused files. */
  void definitionsChanged(int refused) {
    quarantined = refused;
    if (manager != null) {
      manager.changed();
    }
  }

  /** Reports that the agent is stopping. */
  void stopping() {
    stopped = true;
    if (manager != null) {
      manager.stopping();
    }
  }

  private void watch(ServiceManager notified) {
    Topic node = new Topic.OfNode(config.nodeName());
    long seen = catalog.published().snapshot().indexOf(node);
    notified.changed();
    var _ =
        catalog.watch(
            node,
            seen,
            () -> {
              if (!stopped) {
                watch(notified);
              }
            });
  }

  private String line() {
    PublishedState published = catalog.published();
    String line =
        line(
            config.server() ? "server" : "client",
            published.leader(),
            config.server() ? SelfInfo.serverAddress(config) : "",
            local.view(),
            quarantined);
    return config.refused().isEmpty()
        ? line
        : line + "; configuration refused, the last good one is in effect";
  }

  /** {@code server, leader; 2 services, 3 checks (1 critical), 1 definition quarantined}. */
  static String line(String role, String leader, String self, LocalView view, int quarantined) {
    StringBuilder line = new StringBuilder(role).append(", ");
    line.append(
        leader.isEmpty() ? "no leader" : leader.equals(self) ? "leader" : "led by " + leader);
    line.append("; ").append(Phrases.count(view.services().size(), "service"));
    line.append(", ").append(Phrases.count(view.checks().size(), "check"));
    long critical = countOf(CheckStatus.CRITICAL, view.checks().values());
    long warning = countOf(CheckStatus.WARNING, view.checks().values());
    if (critical + warning > 0) {
      line.append(" (").append(critical > 0 ? critical + " critical" : "");
      line.append(critical > 0 && warning > 0 ? ", " : "");
      line.append(warning > 0 ? warning + " warning" : "").append(')');
    }
    if (quarantined > 0) {
      line.append(", ")
          .append(Phrases.count(quarantined, "definition file"))
          .append(" quarantined");
    }
    return line.toString();
  }

  private static long countOf(CheckStatus status, Collection<Check> checks) {
    return checks.stream().filter(check -> check.status() == status).count();
  }
}
