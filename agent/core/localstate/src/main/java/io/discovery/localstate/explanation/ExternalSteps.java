package io.discovery.localstate.explanation;

import io.discovery.catalog.Check;
import io.discovery.catalog.Instance;
import io.discovery.catalog.Mirrored;
import io.discovery.catalog.Versioned;
import io.discovery.localstate.explanation.ExplanationStep.Link;

/** Explains that an instance is on a machine without an agent. */
final class ExternalSteps {
  static final String REMEDY =
      "read its output; discovery external shows which machine runs the check";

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

  static boolean isIn(InstanceExplanation chain) {
    return chain.steps().contains(of(chain.node()));
  }
}
