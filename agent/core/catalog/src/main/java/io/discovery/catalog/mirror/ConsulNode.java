package io.discovery.catalog.mirror;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import java.util.List;

/**
 * A node as Consul's catalog has it.
 *
 * @param checks of the node and of its services
 */
public record ConsulNode(Node node, List<Service> services, List<Check> checks) {
  public ConsulNode {
    services = List.copyOf(services);
    checks = List.copyOf(checks);
  }

  boolean hasAgent() {
    return checks.stream().anyMatch(each -> each.id().equals(Check.SERF_HEALTH));
  }
}
