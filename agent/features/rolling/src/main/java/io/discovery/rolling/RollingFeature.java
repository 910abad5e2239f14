package io.discovery.rolling;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.api.parts.OwnApi;
import io.discovery.catalog.Part;
import io.discovery.config.schema.ConfigSection;
import io.discovery.rolling.core.LocalTurn;
import io.discovery.rolling.core.RunPermits;
import io.discovery.rolling.part.RollingPart;
import io.discovery.runtime.Scheduler;
import io.discovery.telemetry.metrics.FeatureMetric;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** Rolling restarts, in an agent. */
public final class RollingFeature implements Feature {
  static final FeatureMetric TURN_PENDING =
      FeatureMetric.gauge(
          Metric.SYNC_PENDING,
          "discovery_turn_pending_seconds",
          "How long a change or restart of an instance has been held.",
          "service");

  static final FeatureMetric TURN_FAILED =
      FeatureMetric.gauge(
          Metric.SYNC_PENDING,
          "discovery_turn_failed",
          "Is 1 while an instance has a failed turn in a rollout.",
          "service");

  @Override
  public List<ConfigSection> sections() {
    return List.of(RollingKeys.SECTION);
  }

  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("rolling", RollingCommand.class);
  }

  @Override
  public List<FeatureMetric> metrics() {
    return List.of(TURN_PENDING, TURN_FAILED);
  }

  @Override
  public List<Part<?>> parts() {
    return List.of(new RollingPart());
  }

  @Override
  public Running open(Host host) {
    TurnLoop turns = new TurnLoop(host.parts(), new TurnFile(host.data()), Scheduler.SYSTEM);
    Path socket = Path.of(host.config().get(RollingKeys.SOCKET));
    ExtraRunLoop runs =
        new ExtraRunLoop(host.parts().node(), turns, socket, host.data(), Scheduler.SYSTEM);
    if (host.config().get(RollingKeys.ENABLED)) {
      turns.afterStep(runs::wake);
    }
    return new OnAgent(host.parts(), turns, runs);
  }

  private record OnAgent(AgentParts agent, TurnLoop turns, ExtraRunLoop runs) implements Running {
    @Override
    public void addTo(Routes routes) {
      new TurnEndpoints(agent, turns).addTo(routes);
      new RollingEndpoints(agent).addTo(routes);
      new ConnectEndpoint(agent, turns).addTo(routes);
      new RunPermitEndpoints(Scheduler.SYSTEM, agent, new RunPermits()).addTo(routes);
    }

    @Override
    public void start(Serving serving) {
      turns.start(new OwnApi(serving.api(), agent.node()));
    }

    @Override
    public boolean needsNode() {
      return turns.current().stream().anyMatch(turn -> turn.phase().holds() && !turn.isRemoval());
    }

    @Override
    public CompletionStage<?> stopping() {
      return turns.stopping();
    }

    @Override
    public void collect(MetricValues values) {
      long now = Scheduler.SYSTEM.millis();
      Map<String, Long> pending = new TreeMap<>();
      Map<String, Boolean> failed = new TreeMap<>();
      for (LocalTurn turn : turns.current()) {
        for (String id : turn.phase().isOver() ? List.<String>of() : turn.order().serviceIds()) {
          pending.merge(id, turn.phase().holds() ? 0 : now - turn.order().requestedAt(), Math::max);
          failed.merge(id, turn.phase() == LocalTurn.Phase.FAILED, Boolean::logicalOr);
        }
      }
      pending.forEach((id, millis) -> values.add(TURN_PENDING, millis / 1000.0, id));
      failed.forEach((id, has) -> values.add(TURN_FAILED, has, id));
    }

    @Override
    public void explain(HttpExchange exchange, String service, BiConsumer<String, String> note) {
      TurnNotes notes = new TurnNotes(agent, note);
      notes.addOwn(turns.current(), service);
      if (agent.info().identity().server() && exchange.grant().effective().readsRegistry()) {
        notes.addOthers(new Rollouts(agent).status(Scheduler.SYSTEM.millis()), service);
      }
    }

    @Override
    public CompletionStage<?> explainFromServers(
        HttpExchange exchange, String service, BiConsumer<String, String> note) {
      OwnApi api = turns.api();
      // Another agent that asks about this node gets these notes by itself.
      if (api == null
          || agent.info().identity().server()
          || exchange.request().isFromRemoteAgent()
          || !exchange.grant().effective().readsRegistry()) {
        return CompletableFuture.completedFuture(null);
      }
      return new TurnNotes(agent, note).fetchOthers(api, service);
    }

    @Override
    public void close() {
      turns.close();
      runs.close();
    }
  }
}
