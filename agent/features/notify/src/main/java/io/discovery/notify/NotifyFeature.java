package io.discovery.notify;

import io.discovery.api.parts.Feature;
import io.discovery.catalog.Part;
import io.discovery.config.schema.ConfigSection;
import io.discovery.config.schema.FollowedValues;
import io.discovery.notify.part.AlertPart;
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
  public List<Part<?>> parts() {
    return List.of(new AlertPart());
  }

  @Override
  public Running open(Host host) {
    Server server = host.server();
    return server == null
        ? new NotifyEndpoints(host.parts(), null)::addTo
        : new Notifications(host, server);
  }
}
