package io.discovery.rolling;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.localstate.rolling.LocalTurn;
import io.discovery.runtime.Scheduler;
import java.util.Map;
import java.util.function.BiConsumer;

/** Rolling restarts, in an agent. */
public final class RollingFeature implements Feature {
  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("rolling", RollingCommand.class);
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
      return turns.current().stream()
          .anyMatch(turn -> turn.phase().drains() || turn.phase() == LocalTurn.Phase.FAILED);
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
