package io.discovery.rolling;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.rolling.core.LocalTurn;
import io.discovery.runtime.Scheduler;
import io.discovery.telemetry.metrics.FeatureMetric;
import io.discovery.telemetry.metrics.MetricValues;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** Rolling restarts, in an agent. */
public final class RollingFeature implements Feature {
  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("rolling", RollingCommand.class);
  }

  @Override
  public List<FeatureMetric> metrics() {
    return RollingMetrics.ALL;
  }

  @Override
  public Running open(Host host) {
    TurnLoop turns = new TurnLoop(host.parts(), new TurnFile(host.data()), Scheduler.SYSTEM);
    return new OnAgent(host.parts(), turns);
  }

  private record OnAgent(AgentParts agent, TurnLoop turns) implements Running {
    @Override
    public void addTo(Routes routes) {
      new TurnEndpoints(agent, turns).addTo(routes);
      new RollingEndpoints(agent).addTo(routes);
    }

    @Override
    public void start(Serving serving) {
      turns.start(serving.api());
    }

    @Override
    public boolean needsNode() {
      return turns.current().stream().anyMatch(turn -> turn.phase().holds());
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
      pending.forEach((id, millis) -> values.add(RollingMetrics.TURN_PENDING, millis / 1000.0, id));
      failed.forEach((id, has) -> values.add(RollingMetrics.TURN_FAILED, has, id));
    }

    @Override
    public void explain(HttpExchange exchange, String service, BiConsumer<String, String> note) {
      new TurnNotes(agent, note).add(turns.current(), service, RollingEndpoints.readsAll(exchange));
    }

    @Override
    public void close() {
      turns.close();
    }
  }
}
