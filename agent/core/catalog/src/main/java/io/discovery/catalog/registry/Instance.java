package io.discovery.catalog.registry;

import io.discovery.catalog.values.Versioned;
import java.util.List;

/**
 * A service instance with its node and all checks that apply to it.
 *
 * @param checks the checks of the node, then those of the instance, each ordered by id. This order
 *     is Consul's; scripts expect the first check to be one of the node.
 */
public record Instance(
    Versioned<Node> node, Versioned<Service> service, List<Versioned<Check>> checks) {

  /** The worst status of its checks; passing if it has none. */
  public CheckStatus status() {
    CheckStatus worst = CheckStatus.PASSING;
    for (Versioned<Check> check : checks) {
      worst = worst.worst(check.value().status());
    }
    return worst;
  }

  /** The address for clients: the instance's own, or that of its node if it has none. */
  public String effectiveAddress() {
    String own = service.value().address();
    return own.isEmpty() ? node.value().address() : own;
  }
}
