package io.discovery.reservations;

import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Services that belong to a role, in an agent. */
public final class ReservationsFeature implements Feature {
  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("reservations", ReservationsCommand.class);
  }

  @Override
  public Running open(Feature.Host host) {
    Feature.Server server = host.server();
    boolean enforces = host.config().access().settings(true).certnames();
    return new OnAgent(
        host.parts(),
        server != null && enforces
            ? new RemovalTask(Scheduler.SYSTEM, host.parts(), server.leadership()).loop()
            : null);
  }

  private record OnAgent(AgentParts agent, @Nullable Loop removals) implements Running {
    @Override
    public void addTo(Routes routes) {
      new ReservationsEndpoint(agent).addTo(routes);
    }

    @Override
    public void start(Serving serving) {
      if (removals != null) {
        removals.wake();
      }
    }

    @Override
    public void close() {
      if (removals != null) {
        removals.close();
      }
    }
  }
}
