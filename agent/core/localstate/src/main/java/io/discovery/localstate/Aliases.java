package io.discovery.localstate;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.values.Versioned;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Alias checks, which mirror other checks: their status is the worst status of all checks of their
 * service and its node.
 *
 * <p>On this machine, an alias of an alias uses the checks behind the second one directly.
 * Otherwise two aliases of each other would keep each other critical for ever.
 */
final class Aliases {
  private final String ownNode;
  private final SortedMap<String, CheckKind.Alias> declared = new TreeMap<>();
  private final Map<String, NodeEntry> aliasedNodes = new HashMap<>();

  /** The current result of an alias check. */
  record Finding(String checkId, CheckStatus status, String output) {}

  Aliases(String ownNode) {
    this.ownNode = ownNode;
  }

  /** Sets the definition of a check, or removes it if null. */
  void declare(String id, @Nullable CheckDefinition definition) {
    if (definition != null && definition.kind() instanceof CheckKind.Alias alias) {
      declared.put(id, alias);
    } else {
      declared.remove(id);
    }
  }

  /** The other nodes whose health an alias mirrors. */
  Set<String> nodes() {
    if (declared.isEmpty() && aliasedNodes.isEmpty()) {
      return Set.of();
    }
    Set<String> nodes = new TreeSet<>();
    for (CheckKind.Alias alias : declared.values()) {
      if (!isLocal(alias)) {
        nodes.add(alias.node());
      }
    }
    aliasedNodes.keySet().retainAll(nodes);
    return nodes;
  }

  private boolean isLocal(CheckKind.Alias alias) {
    return alias.node().isEmpty() || alias.node().equals(ownNode);
  }

  /** Sets the catalog entry of another node; null if the catalog has no such node. */
  void update(String node, @Nullable NodeEntry entry) {
    if (entry == null) {
      aliasedNodes.remove(node);
    } else {
      aliasedNodes.put(node, entry);
    }
  }

  /**
   * @param checks as the agent's API shows them
   */
  List<Finding> findings(DesiredState desired, Map<String, Check> checks) {
    List<Finding> findings = new ArrayList<>(declared.size());
    declared.forEach((id, alias) -> {
      List<Check> aliased = new ArrayList<>();
      String missing =
          isLocal(alias)
              ? localChecks(alias.service(), desired, checks, aliased, new HashSet<>())
              : remoteChecks(alias, aliased);
      findings.add(
          missing.isEmpty() ? worst(id, aliased) : new Finding(id, CheckStatus.CRITICAL, missing));
    });
    return findings;
  }

  /**
   * Adds the checks of a service on this agent. Returns an error message if the service does not
   * exist, else an empty text.
   */
  private String localChecks(
      String service,
      DesiredState desired,
      Map<String, Check> checks,
      List<Check> into,
      Set<String> seen) {
    if (!service.isEmpty() && !desired.services().has(service)) {
      return "service id \"" + service + "\" is not registered on this agent";
    }
    List<String> ids = new ArrayList<>(desired.checksOf(""));
    if (!service.isEmpty()) {
      ids.addAll(desired.checksOf(service));
    }
    for (String id : ids) {
      CheckKind.Alias next = declared.get(id);
      Check check = checks.get(id);
      if (!seen.add(id) || check == null) {
        continue;
      }
      if (next == null || !isLocal(next)) {
        into.add(check);
      } else {
        String missing = localChecks(next.service(), desired, checks, into, seen);
        if (!missing.isEmpty()) {
          return missing;
        }
      }
    }
    return "";
  }

  private String remoteChecks(CheckKind.Alias alias, List<Check> into) {
    NodeEntry entry = aliasedNodes.get(alias.node());
    if (entry == null) {
      return "node \"" + alias.node() + "\" is not in the catalog";
    }
    if (!alias.service().isEmpty() && !entry.services().containsKey(alias.service())) {
      return "service id \"" + alias.service() + "\" is not registered on " + alias.node();
    }
    for (Versioned<Check> check : entry.checks().values()) {
      String serviceId = check.value().serviceId();
      if (serviceId.isEmpty() || serviceId.equals(alias.service())) {
        into.add(check.value());
      }
    }
    return "";
  }

  private static Finding worst(String id, List<Check> checks) {
    Check worst = null;
    for (Check check : checks) {
      if (worst == null || check.status().compareTo(worst.status()) > 0) {
        worst = check;
      }
    }
    if (worst == null || worst.status() == CheckStatus.PASSING) {
      return new Finding(id, CheckStatus.PASSING, "All checks passing.");
    }
    String output = "Aliased check \"" + worst.name() + "\" failing: " + worst.output();
    return new Finding(id, worst.status(), output);
  }
}
