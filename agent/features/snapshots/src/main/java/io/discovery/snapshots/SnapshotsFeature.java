package io.discovery.snapshots;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Fault;
import io.discovery.api.parts.Feature;
import io.discovery.backend.EarlierStates;
import io.discovery.config.AgentConfig;
import io.discovery.config.schema.ConfigSection;
import io.discovery.runtime.Scheduler;
import io.discovery.telemetry.metrics.MetricValues;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Saving and restoring the state, and the snapshots that a server takes automatically. */
public final class SnapshotsFeature implements Feature {
  @Override
  public List<ConfigSection> sections() {
    return List.of(SnapshotKeys.SECTION);
  }

  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("snapshot", SnapshotCommand.class);
  }

  @Override
  public Running open(Host host) {
    AgentParts agent = host.parts();
    AgentConfig config = host.config();
    Path directory = config.get(SnapshotKeys.DIRECTORY).orElse(null);
    SnapshotEndpoints endpoints = new SnapshotEndpoints(agent, host.data());
    Server server = host.server();
    if (server == null || directory == null) {
      if (server != null) {
        server.earlier().readBy((_, _) -> {});
      }
      return new StoredSnapshotEndpoints(agent, null, endpoints)::addTo;
    }
    return new Automatic(
        agent,
        endpoints,
        new AutomaticSnapshots(
            Scheduler.SYSTEM,
            config.get(SnapshotKeys.EVERY),
            config.get(SnapshotKeys.KEEP),
            directory,
            agent.catalog(),
            () ->
                new AutomaticSnapshots.Cluster(agent.servers().cluster(), agent.servers().voters()),
            System::currentTimeMillis),
        server.earlier());
  }

  record Automatic(
      AgentParts agent,
      SnapshotEndpoints endpoints,
      AutomaticSnapshots snapshots,
      EarlierStates earlier)
      implements Running {
    @Override
    public void addTo(Routes routes) {
      new StoredSnapshotEndpoints(agent, snapshots, endpoints).addTo(routes);
    }

    @Override
    public void start(Serving serving) {
      snapshots.start();
      earlier.readBy(snapshots::keep);
    }

    @Override
    public void explain(HttpExchange exchange, String service, BiConsumer<String, String> note) {
      String overdue = agent.explainer().isServerService(service) ? snapshots.whyOverdue() : "";
      if (!overdue.isEmpty()) {
        note.accept(
            overdue, "\"discovery operator snapshots\" shows the snapshot status of each server");
      }
    }

    @Override
    public List<Fault> faults() {
      return snapshots.faults();
    }

    @Override
    public void collect(MetricValues values) {
      snapshots.collect(values);
    }

    @Override
    public void close() {
      snapshots.close();
    }
  }
}
