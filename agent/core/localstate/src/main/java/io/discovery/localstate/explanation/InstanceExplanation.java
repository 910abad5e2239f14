package io.discovery.localstate.explanation;

import java.util.List;
import java.util.Optional;

/**
 * The explanation for one instance.
 *
 * @param node name of the instance's node
 * @param nodeAddress address of the node's agent; empty if unknown
 * @param id id of the instance; empty if there is none and the steps explain why
 * @param address {@code host:port} in answers; empty if there is none
 * @param whole whether the explanation comes from the node's own agent, the only one that has its
 *     files and check results
 * @param steps in the order of {@link ExplanationStep.Link}
 */
public record InstanceExplanation(
    String node,
    String nodeAddress,
    String id,
    String address,
    boolean whole,
    List<ExplanationStep> steps) {
  public InstanceExplanation {
    steps = List.copyOf(steps);
  }

  /** The problem that must be repaired first; empty if the instance is answered. */
  public Optional<ExplanationStep> cause() {
    return steps.stream()
        .filter(step -> step.finding() == ExplanationStep.Finding.STOPS)
        .findFirst();
  }

  /** Whether DNS returns the instance. */
  public boolean answered() {
    return cause().isEmpty();
  }
}
