package io.discovery.rolling.core;

import io.discovery.catalog.registry.CheckStatus;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a command asks for: a restart, a reboot, or the changes of a Puppet run.
 *
 * @param id never used before on this machine
 * @param awaited ids of the instances that must be healthy afterwards
 * @param graceMillis time between the drain and the restart
 * @param timeoutMillis longest time for a restart, and again for the checks to pass after it
 * @param requestedAt when the first of the orders was given that this one repeats, ms since the
 *     epoch
 * @param run null for a restart or a reboot
 */
public record Order(
    String id,
    List<String> serviceIds,
    List<String> awaited,
    boolean reboot,
    String author,
    String reason,
    long graceMillis,
    long timeoutMillis,
    long requestedAt,
    Proof proof,
    @Nullable PuppetRun run) {
  public Order {
    serviceIds = List.copyOf(serviceIds);
    awaited = List.copyOf(awaited);
    // The file of version 0.3.0 has none.
    proof = Objects.requireNonNullElse(proof, Proof.NONE);
  }

  /**
   * What proves the instances healthy.
   *
   * @param before the statuses before the turn, by the ids of instances and {@link
   *     InstanceHealth#NODE}
   * @param firstMillis how long they must be healthy with traffic, if no other machine has proved
   *     the same change
   * @param laterMillis the same, if one has
   */
  public record Proof(Map<String, CheckStatus> before, long firstMillis, long laterMillis) {
    public static final Proof NONE = new Proof(Map.of(), 0, 0);

    public Proof {
      before = Collections.unmodifiableMap(new TreeMap<>(before));
    }

    /** The status of an instance before the turn. A new id has that of the ids that it replaces. */
    CheckStatus was(String id) {
      CheckStatus own = before.get(id);
      return own != null
          ? own
          : before.entrySet().stream()
              .filter(each -> !each.getKey().equals(InstanceHealth.NODE))
              .map(Map.Entry::getValue)
              .max(CheckStatus::compareTo)
              .orElse(CheckStatus.WARNING);
    }

    /** The worst status after a good turn. A turn is not to blame for the machine's old faults. */
    CheckStatus tolerated(String id) {
      if (id.equals(InstanceHealth.NODE)) {
        return before.getOrDefault(id, CheckStatus.CRITICAL);
      }
      return was(id) == CheckStatus.PASSING ? CheckStatus.PASSING : CheckStatus.WARNING;
    }

    /** An instance that an earlier turn has harmed must become what it was before that one. */
    Proof after(Proof earlier) {
      Map<String, CheckStatus> best = new TreeMap<>(before);
      best.replaceAll((id, now) -> earlier.isKnown(id) ? min(now, earlier.was(id)) : now);
      return new Proof(best, firstMillis, laterMillis);
    }

    private boolean isKnown(String id) {
      return id.equals(InstanceHealth.NODE) ? before.containsKey(id) : !before.isEmpty();
    }

    private static CheckStatus min(CheckStatus one, CheckStatus other) {
      return one.compareTo(other) <= 0 ? one : other;
    }
  }

  /**
   * The run of Puppet that asks for a turn before its first guarded change.
   *
   * @param served ids of the instances that had not failed when the run began
   * @param catalogAgeMillis how long before the order its catalog was compiled
   * @param keeps whether it is known to remove no instance
   */
  public record PuppetRun(List<String> served, long catalogAgeMillis, boolean keeps) {
    public PuppetRun {
      served = List.copyOf(served);
    }
  }

  /** Whether Puppet makes changes in this turn. */
  public boolean isChange() {
    return run != null;
  }

  /**
   * Whether this turn also does the other one. A run of Puppet makes up for all earlier ones, also
   * for the restarts that the module of version 0.3.0 has postponed.
   */
  boolean covers(Order other) {
    if (isChange()) {
      return !other.reboot && overlaps(other) && (other.isChange() || author.equals(other.author));
    }
    return !other.isChange()
        && reboot == other.reboot
        && (reboot || serviceIds.containsAll(other.serviceIds));
  }

  boolean overlaps(Order other) {
    return reboot || other.reboot || !Collections.disjoint(serviceIds, other.serviceIds);
  }

  /** This order, as it takes the place of one that it covers. */
  Order replacing(Order earlier) {
    TreeSet<String> ids = new TreeSet<>(serviceIds);
    if (isChange()) {
      ids.addAll(earlier.serviceIds);
    }
    return with(ids, awaited, Math.min(requestedAt, earlier.requestedAt), proof, run);
  }

  /** This order, after one whose instances have not proved healthy. */
  Order after(Order unproved) {
    return with(serviceIds, awaited, requestedAt, proof.after(unproved.proof), run);
  }

  /** This order, with instances that are exempt from the budget although they may be healthy. */
  Order asRepair() {
    PuppetRun exempt =
        run == null ? null : new PuppetRun(List.of(), run.catalogAgeMillis(), run.keeps());
    return with(serviceIds, awaited, requestedAt, proof, exempt);
  }

  /** The order of a run during which these instances have recovered. */
  Order serving(Stream<String> ids) {
    if (run == null) {
      return this;
    }
    List<String> served = Stream.concat(run.served().stream(), ids).distinct().toList();
    PuppetRun next = new PuppetRun(served, run.catalogAgeMillis(), run.keeps());
    return with(serviceIds, awaited, requestedAt, proof, next);
  }

  Order awaiting(List<String> ids) {
    return with(serviceIds, ids, requestedAt, proof, run);
  }

  private Order with(
      Collection<String> ids, List<String> healthy, long since, Proof by, @Nullable PuppetRun of) {
    return new Order(
        id,
        List.copyOf(ids),
        healthy,
        reboot,
        author,
        reason,
        graceMillis,
        timeoutMillis,
        since,
        by,
        of);
  }

  /** The turn in words. */
  public String what() {
    if (reboot) {
      return "the reboot";
    }
    return (isChange() ? "the change of " : "the restart of ") + String.join(", ", serviceIds);
  }
}
