package io.discovery.catalog.registry;

import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.Versioned;
import java.util.List;

/**
 * An instance whose agent reports a failure or a removal, which the servers refuse. The leader
 * shows that in a check of its own, because the agent could not undo a change of its checks.
 *
 * @param node folded
 */
public record RefusedFailure(String node, String serviceId) {
  private static final String PREFIX = "_refused_failure:";

  public static RefusedFailure of(Instance instance) {
    return new RefusedFailure(
        FoldedNames.fold(instance.node().value().name()), instance.service().value().id());
  }

  public static boolean isCheckId(String id) {
    return id.startsWith(PREFIX);
  }

  /** The checks of this kind on a node. */
  public static List<Check> checksOn(NodeEntry node) {
    String first = node.checks().ceilingKey(PREFIX);
    return first == null || !isCheckId(first)
        ? List.of()
        : node.checks().values().stream()
            .map(Versioned::value)
            .filter(it -> isCheckId(it.id()))
            .toList();
  }

  public Check check() {
    return new Check(
        PREFIX + serviceId,
        "Refused update",
        CheckStatus.CRITICAL,
        "",
        "The agent reports that this instance has failed, is in maintenance or was removed, but the"
            + " servers refuse its updates; check the agent's token",
        serviceId,
        "",
        List.of(),
        "",
        Check.NO_DEFINITION);
  }
}
