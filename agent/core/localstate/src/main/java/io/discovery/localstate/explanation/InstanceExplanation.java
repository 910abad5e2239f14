package io.discovery.localstate.explanation;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The explanation for one instance.
 *
 * @param datacenter the datacenter in which a prepared query looks for it; empty: the agent's own
 * @param node name of the instance's node
 * @param nodeAddress address of the node's agent; empty if unknown
 * @param id id of the instance; empty if there is none and the steps explain why
 * @param address {@code host:port} in answers; empty if there is none
 * @param whole whether the explanation comes from the node's own agent, the only one that has its
 *     files and check results
 * @param steps in the order of {@link ExplanationStep.Link}
 */
public record InstanceExplanation(
    String datacenter,
    String node,
    String nodeAddress,
    String id,
    String address,
    boolean whole,
    List<ExplanationStep> steps) {
  public InstanceExplanation {
    steps = steps.stream().sorted(Comparator.comparing(ExplanationStep::link)).toList();
  }

  /** An instance in the agent's own datacenter. */
  public InstanceExplanation(
      String node,
      String nodeAddress,
      String id,
      String address,
      boolean whole,
      List<ExplanationStep> steps) {
    this("", node, nodeAddress, id, address, whole, steps);
  }

  InstanceExplanation in(String other) {
    return new InstanceExplanation(other, node, nodeAddress, id, address, whole, steps);
  }

  InstanceExplanation with(List<ExplanationStep> others) {
    return new InstanceExplanation(datacenter, node, nodeAddress, id, address, whole, others);
  }

  /** The problem that must be repaired first; empty if the instance is answered. */
  public Optional<ExplanationStep> cause() {
    return steps.stream().filter(ExplanationStep::stops).findFirst();
  }

  /** Whether DNS returns the instance. */
  public boolean answered() {
    return cause().isEmpty();
  }
}
