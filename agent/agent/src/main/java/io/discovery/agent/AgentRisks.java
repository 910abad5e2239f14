package io.discovery.agent;

import io.discovery.agent.fallback.ConfigFallback;
import io.discovery.agent.risks.AgentFaults;
import io.discovery.agent.risks.CertificateRisk;
import io.discovery.agent.risks.HealthRisks;
import io.discovery.agent.risks.LastingFaults;
import io.discovery.agent.risks.RiskMonitor;
import io.discovery.api.parts.Fault;
import io.discovery.catalog.alerts.Risk;
import io.discovery.config.AgentConfig;
import io.discovery.config.keys.NetworkKeys;
import io.discovery.local.LocalLoop;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.serf.Gossip;
import io.discovery.telemetry.metrics.MetricsCollector;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Connects the parts of an agent to its {@link RiskMonitor}. */
record AgentRisks(
    AgentConfig config,
    AgentBackend backend,
    ListenerTls tls,
    Gossip members,
    ConfigFallback fallback) {
  /** Time between two looks for risks. A client agent has few to watch. */
  private static final Duration ON_SERVER = Duration.ofSeconds(5);

  private static final Duration ON_CLIENT = Duration.ofMinutes(1);

  void start(AgentFaults faults, LocalLoop local, MetricsCollector metrics, ShutdownStack parts)
      throws IOException {
    RiskMonitor monitor =
        new RiskMonitor(sources(metrics), faults, local, config.server() ? ON_SERVER : ON_CLIENT);
    metrics.add(monitor);
    Loop loop = Scheduler.SYSTEM.loop("risks", monitor);
    parts.started(loop::close);
    loop.wakeWithin(ON_SERVER);
  }

  private Map<Risk, Supplier<String>> sources(MetricsCollector metrics) {
    Map<Risk, Supplier<String>> sources = new TreeMap<>(backend.risks());
    sources.put(Risk.CONFIGURATION, fallback::risk);
    sources.put(Risk.DESCRIPTORS, RiskMonitor::descriptors);
    sources.put(Risk.STALE, () -> backend.freshness().risk());
    sources.put(Risk.THREADS, RiskMonitor::threads);
    if (!config.server()) {
      // Unlike the faults of features, this one is looked for from the start.
      LastingFaults join = new LastingFaults(Map.of());
      sources.put(
          Risk.GOSSIP,
          () ->
              join.step(Scheduler.SYSTEM.nanos(), List.of(notJoined()))
                  .getOrDefault(Risk.GOSSIP, ""));
    }
    if (tls.watch() != null) {
      CertificateRisk certificates = new CertificateRisk(tls::expiries, InstantSource.system());
      sources.put(Risk.CERTIFICATES, certificates);
      metrics.add(certificates);
    }
    return sources;
  }

  private Fault notJoined() {
    return HealthRisks.notJoined(
        members.members().size(),
        backend.catalog().published().knownLeader(),
        !members.unreadableSenders().isEmpty(),
        config.get(NetworkKeys.GOSSIP_PORT));
  }
}
