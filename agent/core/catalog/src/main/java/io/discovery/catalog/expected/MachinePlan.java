package io.discovery.catalog.expected;

import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * What the removal of a registered node means. The times are cluster times; 0 is never.
 *
 * @param declared names of the services that its files declare, by id
 * @param stopsUntil a removal or failure before this time follows a signal to its agent
 * @param retiresUntil a removal before this time retires the machine, in the name of {@code author}
 */
public record MachinePlan(
    PSortedMap<String, String> declared,
    boolean autoscaled,
    long stopsUntil,
    long retiresUntil,
    String author) {
  public static final MachinePlan NONE = new MachinePlan(TreePMap.empty(), false, 0, 0, "");

  public MachinePlan declaring(PSortedMap<String, String> services, boolean isAutoscaled) {
    return new MachinePlan(services, isAutoscaled, stopsUntil, retiresUntil, author);
  }

  public MachinePlan stopping(long until) {
    return new MachinePlan(declared, autoscaled, until, retiresUntil, author);
  }

  public MachinePlan retiring(long until, String by) {
    return new MachinePlan(declared, autoscaled, stopsUntil, until, by);
  }
}
