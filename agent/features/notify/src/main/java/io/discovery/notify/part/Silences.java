package io.discovery.notify.part;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/** What is silenced at one moment. */
public final class Silences {
  private final Set<Silence.Target> active = new HashSet<>();

  /**
   * @param now ms since the epoch
   */
  public Silences(AlertState state, long now) {
    state.silences().stream()
        .filter(each -> each.isActive(now))
        .forEach(each -> active.add(each.target()));
  }

  public boolean hasService(String name) {
    return active.contains(new Silence.Target(Silence.Kind.SERVICE, name));
  }

  public boolean hasNode(String name) {
    return active.contains(new Silence.Target(Silence.Kind.NODE, name));
  }

  /** Whether all of the machines of a failure are silenced, or all of its services. */
  public boolean cover(Collection<String> nodes, Collection<String> services) {
    return (!nodes.isEmpty() && nodes.stream().allMatch(this::hasNode))
        || (!services.isEmpty() && services.stream().allMatch(this::hasService));
  }

  public boolean cover(Incident incident) {
    return !active.isEmpty() && cover(incident.machines(), incident.services());
  }
}
