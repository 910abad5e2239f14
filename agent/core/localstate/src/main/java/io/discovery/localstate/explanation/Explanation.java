package io.discovery.localstate.explanation;

import java.util.Comparator;
import java.util.List;

/**
 * Why a service is answered or not.
 *
 * @param question the request
 * @param steps steps that concern all instances, or explain why there is none
 * @param chains one explanation for each instance, sorted by datacenter, node and id
 */
public record Explanation(
    ExplanationRequest question, List<ExplanationStep> steps, List<InstanceExplanation> chains) {
  private static final Comparator<InstanceExplanation> ORDER =
      Comparator.comparing(InstanceExplanation::datacenter)
          .thenComparing(InstanceExplanation::node)
          .thenComparing(InstanceExplanation::id);

  public Explanation {
    steps = List.copyOf(steps);
    chains = chains.stream().sorted(ORDER).toList();
  }

  /** An explanation that ends at one step, before any instance. */
  public static Explanation stopped(ExplanationRequest question, ExplanationStep step) {
    return new Explanation(question, List.of(step), List.of());
  }

  /** Whether DNS returns any instance. */
  public boolean answered() {
    return steps.stream().noneMatch(ExplanationStep::stops)
        && chains.stream().anyMatch(InstanceExplanation::answered);
  }
}
