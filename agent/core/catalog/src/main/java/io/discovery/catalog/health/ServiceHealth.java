package io.discovery.catalog.health;

import io.discovery.catalog.Expectations;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.expected.Absence;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.InstanceSelection;
import io.discovery.catalog.registry.InstanceState;
import io.discovery.catalog.values.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state of a service, and of each of its instances.
 *
 * @param members the registered instances, then the absent ones
 */
public record ServiceHealth(List<Member> members) {
  /** Worst first. */
  public enum State {
    /** No instance is healthy, although one should be. A protect threshold does not change that. */
    DOWN,
    /** Some instances are down. */
    DEGRADED,
    WARNING,
    /** Nothing has failed, but some or all instances are out of service. */
    OUT_OF_SERVICE,
    PASSING
  }

  /**
   * An instance of the service.
   *
   * @param answered whether DNS answers it
   * @param absence null if it is registered
   */
  public record Member(
      Instance instance, InstanceState state, boolean answered, @Nullable Absence absence) {
    public String node() {
      return instance.node().value().name();
    }
  }

  /** The state of a part that drains instances in order to change them. */
  public interface Repairs {
    /** Whether it changes an instance that had failed before. */
    boolean isRepairing(String node, String serviceId);
  }

  public ServiceHealth {
    members = List.copyOf(members);
  }

  /**
   * Evaluates a service, in any case of its name.
   *
   * @param onlyPassing whether DNS leaves out instances with a warning
   */
  public static ServiceHealth of(Snapshot state, String service, boolean onlyPassing) {
    List<Instance> registered = state.registry().instances(service);
    InstanceSelection selection = InstanceSelection.of(registered, onlyPassing);
    List<Member> members = new ArrayList<>();
    for (Instance each : registered) {
      InstanceState found = InstanceState.of(each, onlyPassing);
      if (found == InstanceState.OUT_OF_SERVICE && isInRepair(each, state)) {
        found = InstanceState.IN_REPAIR;
      }
      members.add(new Member(each, found, selection.selects(each), null));
    }
    for (Absence each : Expectations.absent(state, service)) {
      members.add(new Member(each.instance(), each.state(), false, each));
    }
    return new ServiceHealth(members);
  }

  /** Puppet's turn drains a failed instance, too, which does not make its failure planned. */
  private static boolean isInRepair(Instance instance, Snapshot state) {
    String id = instance.service().value().id();
    List<Check> critical =
        instance.checks().stream()
            .map(Versioned::value)
            .filter(check -> check.status() == CheckStatus.CRITICAL)
            .toList();
    return !critical.isEmpty()
        && critical.stream().noneMatch(Check::isPlanned)
        && state
            .parts()
            .find(Repairs.class, (_, _) -> false)
            .isRepairing(instance.node().value().name(), id);
  }

  public State state() {
    if (down() > 0) {
      return healthy() == 0 ? State.DOWN : State.DEGRADED;
    }
    if (count(InstanceState.WARNING) > 0) {
      return State.WARNING;
    }
    return count(InstanceState.OUT_OF_SERVICE) > 0 ? State.OUT_OF_SERVICE : State.PASSING;
  }

  public int healthy() {
    return count(each -> each.state().isHealthy());
  }

  public int down() {
    return count(each -> each.state().isDown());
  }

  /** The number of instances that should serve: the healthy ones and those that are down. */
  public int expected() {
    return healthy() + down();
  }

  /** The number of instances in DNS. Below a protect threshold, it includes failed ones. */
  public int answered() {
    return count(Member::answered);
  }

  /** The number of instances that are not registered, in maintenance or not. */
  public int absent() {
    return count(each -> each.absence() != null);
  }

  /** The machine of each instance that is down. */
  public List<String> downOn() {
    return members.stream().filter(each -> each.state().isDown()).map(Member::node).toList();
  }

  public int count(InstanceState state) {
    return count(each -> each.state() == state);
  }

  private int count(Predicate<Member> wanted) {
    return (int) members.stream().filter(wanted).count();
  }
}
