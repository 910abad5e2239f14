package io.discovery.rolling.part;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import java.util.List;
import java.util.stream.Stream;

/**
 * Recognizes the standbys of a service with a check that passes only on the primary. The service
 * must say so, because the checks of a broken instance look the same.
 */
public final class Standby {
  /** Key in the meta of services, with the value {@code true}. */
  public static final String KEY = "primary_only";

  private Standby() {}

  /** Whether one check of the instance passes only while it is the primary. */
  public static boolean isPossible(Service service) {
    return "true".equals(service.meta().get(KEY));
  }

  /** Whether only one check of the instance is critical, and none of its machine. */
  public static boolean is(Service service, Stream<Check> checks) {
    if (!isPossible(service)) {
      return false;
    }
    List<Check> critical = checks.filter(it -> it.status() == CheckStatus.CRITICAL).toList();
    return critical.size() == 1 && !critical.getFirst().serviceId().isEmpty();
  }

  public static boolean is(Instance instance) {
    return is(instance.service().value(), instance.checks().stream().map(Versioned::value));
  }

  /** Whether the turn is for the primary of a service. */
  static boolean isOfPrimary(NodeEntry node, Turn turn) {
    return turn.request().run().served().stream()
        .map(node.services()::get)
        .anyMatch(it -> it != null && isPossible(it.value()));
  }
}
