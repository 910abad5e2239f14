package io.discovery.catalog.leader;

import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.RefusedFailure;
import io.discovery.catalog.values.FoldedNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What servers know of the agents that call them. Agents are listed by id and by folded name:
 * either may differ from the node's, by {@code node_id} or a certificate.
 *
 * @param callers the servers, and the client agents that have called them within the last seconds
 * @param doubts the agents whose writes do not arrive although they call
 * @param failures the instances whose failure is among those writes
 * @param refusals the reasons: of writes by the folded name of the node, of connections by its
 *     address
 */
public record ContactReport(
    Set<String> callers,
    Map<String, Doubt> doubts,
    Set<RefusedFailure> failures,
    Map<String, String> refusals) {
  /** A report without refusals. */
  public ContactReport(
      Set<String> callers, Map<String, Doubt> doubts, Set<RefusedFailure> failures) {
    this(callers, doubts, failures, Map.of());
  }

  /** The report of a server that does not answer. */
  public static final ContactReport NONE = new ContactReport(Set.of(), Map.of(), Set.of());

  /** Adds the report of another server. */
  public ContactReport plus(ContactReport other) {
    Set<String> allCallers = new HashSet<>(callers);
    allCallers.addAll(other.callers);
    Map<String, Doubt> allDoubts = new HashMap<>(doubts);
    other.doubts.forEach(
        (agent, doubt) -> allDoubts.merge(agent, doubt, (a, b) -> a.compareTo(b) < 0 ? a : b));
    Set<RefusedFailure> allFailures = new HashSet<>(failures);
    allFailures.addAll(other.failures);
    Map<String, String> allRefusals = new HashMap<>(refusals);
    // Each leader must choose the same one.
    other.refusals.forEach(
        (agent, why) -> allRefusals.merge(agent, why, (a, b) -> a.compareTo(b) < 0 ? a : b));
    return new ContactReport(allCallers, allDoubts, allFailures, allRefusals);
  }

  boolean hasCalled(String name, String id) {
    return callers.contains(id) || callers.contains(FoldedNames.fold(name));
  }

  @Nullable Doubt doubt(String name, String id) {
    Doubt byName = doubts.get(FoldedNames.fold(name));
    return byName == null ? doubts.get(id) : byName;
  }

  /** Why the servers refuse the agent of a node; else empty. */
  String refusal(Node node) {
    String agent =
        hasCalled(node.name(), node.id()) ? FoldedNames.fold(node.name()) : node.address();
    return refusals.getOrDefault(agent, "");
  }
}
