package io.discovery.localstate.explanation;

import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Mirrored;
import io.discovery.catalog.values.Versioned;
import io.discovery.localstate.explanation.ExplanationStep.Link;
import java.util.List;

/** Explains that an instance is on a machine without an agent. */
final class ExternalSteps {
  static final String REMEDY =
      "read the check's output; \"discovery external\" shows which machine runs the check";

  private ExternalSteps() {}

  /** A mirrored instance has {@link MirrorSteps} instead. */
  static boolean applyTo(Instance instance) {
    return instance.node().value().id().isEmpty()
        && instance.checks().stream()
            .map(Versioned::value)
            .noneMatch(each -> each.id().equals(Check.SERF_HEALTH) || Mirrored.isMarker(each));
  }

  static ExplanationStep of(String node) {
    return Link.NODE.fine("the node " + node + " has no agent");
  }

  /**
   * A note for each check that is registered for a monitor and has no result. Any agent can tell
   * that; only a server knows whether it has refused the check.
   */
  static List<ExplanationStep> withoutResult(Instance instance) {
    return instance.checks().stream()
        .map(Versioned::value)
        .filter(each -> !each.externalDefinition().isEmpty() && !each.type().equals("ttl"))
        .filter(each -> each.output().isEmpty())
        .map(each ->
            Link.CHECK.note(
                "the check " + each.id() + " has no output, so it may never have run",
                "list the check's target host in external_check_targets on the servers,"
                    + " or run consul-esm;"
                    + " \"discovery external\" shows which checks the servers run"))
        .toList();
  }

  static boolean isIn(InstanceExplanation chain) {
    return chain.steps().contains(of(chain.node()));
  }
}
