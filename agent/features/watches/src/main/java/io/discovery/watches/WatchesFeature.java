package io.discovery.watches;

import io.discovery.api.parts.Feature;
import io.discovery.config.schema.ConfigSection;
import java.util.List;
import java.util.Map;

/** Watches, in an agent. */
public final class WatchesFeature implements Feature {
  @Override
  public List<ConfigSection> sections() {
    return List.of(WatchKeys.SECTION);
  }

  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("watch", WatchCommand.class);
  }

  @Override
  public Running open(Host host) {
    return new Watches(host.runners(), host.parts().node());
  }
}
