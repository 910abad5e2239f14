package io.discovery.inventory;

import io.discovery.api.parts.Feature;
import java.util.Map;

/** The route for Prometheus, and the verb {@code inventory} with its route. */
public final class InventoryFeature implements Feature {
  @Override
  public Map<String, Class<?>> verbs() {
    return Map.of("inventory", InventoryCommand.class);
  }

  @Override
  public Running open(Host host) {
    return new InventoryEndpoints(
            host.parts().datacenter(), host.parts().settings().page().onlyPassing())
        ::addTo;
  }
}
