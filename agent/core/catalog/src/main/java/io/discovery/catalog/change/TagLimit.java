package io.discovery.catalog.change;

import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.EntrySize;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * As in Consul, each check has the tags of its instance. So a small registration could become an
 * answer that no agent can receive. The limit decides whether a command is refused, so a change
 * needs a feature level.
 */
final class TagLimit {
  /** Forty times what 50 long tags take in five checks. */
  private static final long MAX_BYTES = 1 << 20;

  private TagLimit() {}

  /** Why the node must not grow like this; null if it may. */
  static @Nullable String refusal(@Nullable NodeEntry node, Command.Register c) {
    long mostChecks = c.checks().size() + (node == null ? 0L : node.checks().size());
    Map<String, Long> sizes = new TreeMap<>();
    c.checks().forEach(check -> sizes.put(check.serviceId(), size(node, check.serviceId())));
    c.services().forEach(service -> sizes.put(service.id(), EntrySize.copies(service.tags())));
    for (Map.Entry<String, Long> each : sizes.entrySet()) {
      if (each.getValue() * mostChecks > MAX_BYTES
          && grows(node, c, each.getKey(), each.getValue())) {
        return ("the tags of the instance \"%s\" would take more than 1 MiB, because each of its"
                + " checks has a copy; register fewer tags or checks")
            .formatted(each.getKey());
      }
    }
    return null;
  }

  private static long size(@Nullable NodeEntry node, String id) {
    Versioned<Service> service = node == null ? null : node.services().get(id);
    return EntrySize.copies(service == null ? List.of() : service.value().tags());
  }

  /** An instance from before the limit still gets the results of its checks. */
  private static boolean grows(@Nullable NodeEntry node, Command.Register c, String id, long size) {
    Set<String> checks = new HashSet<>();
    if (node != null) {
      node.checks().values().stream()
          .map(Versioned::value)
          .filter(check -> check.serviceId().equals(id))
          .forEach(check -> checks.add(check.id()));
    }
    long before = size(node, id) * checks.size();
    c.checks().stream()
        .filter(check -> check.serviceId().equals(id))
        .map(Check::id)
        .forEach(checks::add);
    return size * checks.size() > Math.max(MAX_BYTES, before);
  }
}
