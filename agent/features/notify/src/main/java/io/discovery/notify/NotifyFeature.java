package io.discovery.notify;

import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.Feature;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.FollowedValues;
import io.discovery.telemetry.metrics.MetricValues;
import java.util.List;
import java.util.Map;

/** Notifications, in an agent. A client agent has only the routes, which it forwards. */
public final class NotifyFeature implements Feature {
  /** Whether a server with these settings sends notifications. */
  public static boolean isConfigured(FollowedValues values) {
    return values.get(NotifyKeys.SETTINGS).only() != null;
  }

  @Override
  public List<ConfigSection> sections() {
    return List.of(NotifyKeys.SECTION);
  }

  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of(
        "ack", AckCommand.class, "notify", NotifyCommand.class, "silence", SilenceCommand.class);
  }

  @Override
  public Running open(Host host) {
    AgentParts agent = host.parts();
    Server server = host.server();
    if (server == null) {
      return new NotifyEndpoints(agent, null)::addTo;
    }
    return new OnServer(
        host,
        new Notifications(
            new Notifications.Server(
                agent.node(),
                agent.datacenter(),
                agent.catalog(),
                server.leadership(),
                () -> !agent.servers().cluster().isEmpty(),
                server.isFirstReachable(),
                server.isStalled(),
                agent.settings().page().onlyPassing())));
  }

  private record OnServer(Host host, Notifications notifications) implements Running {
    @Override
    public void addTo(Routes routes) {
      new NotifyEndpoints(host.parts(), notifications).addTo(routes);
    }

    @Override
    public void use(FollowedValues values) {
      notifications.use(values.get(NotifyKeys.SETTINGS).only());
    }

    @Override
    public void start(Serving serving) {
      notifications.start(host.runners(), serving.api());
    }

    @Override
    public void collect(MetricValues values) {
      notifications.collect(values);
    }

    @Override
    public void close() {
      notifications.close();
    }
  }
}
