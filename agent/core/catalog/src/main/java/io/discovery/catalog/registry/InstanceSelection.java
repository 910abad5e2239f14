package io.discovery.catalog.registry;

import io.discovery.catalog.values.Versioned;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects the instances of a service that clients should use. DNS, {@code ?passing} and the
 * explanations of both use this class.
 *
 * <p>Healthy instances are selected, except those that an operator has drained. If the service has
 * a protect threshold, and its share of healthy instances is below it, unhealthy instances are
 * selected as well. When most of a pool seems to fail at once, the checks are as likely to be wrong
 * as the instances, and the few healthy ones could not handle the whole traffic. Instances that
 * were taken out of service on purpose (maintenance, or a new instance that is not announced yet)
 * are never selected and do not count.
 */
public final class InstanceSelection {
  /** Key in the meta of services for the threshold: a whole number of percent, 0 for none. */
  public static final String THRESHOLD = "protect_threshold";

  private static final int PERCENT = 100;

  private final boolean onlyPassing;
  private final int threshold;
  private final int healthy;
  private final int counted;

  private InstanceSelection(boolean onlyPassing, int threshold, int healthy, int counted) {
    this.onlyPassing = onlyPassing;
    this.threshold = threshold;
    this.healthy = healthy;
    this.counted = counted;
  }

  /**
   * Evaluates the instances of a service.
   *
   * @param all all its instances, whatever their health, tags and nodes
   * @param onlyPassing whether an instance with the status warning counts as unhealthy
   */
  public static InstanceSelection of(List<Instance> all, boolean onlyPassing) {

    int threshold = 0;
    for (Instance instance : all) {
      threshold = Math.max(threshold, thresholdOf(instance.service().value()));
    }
    int healthy = 0;
    int counted = 0;
    if (threshold > 0) {
      for (Instance instance : all) {
        if (!isOutOfService(instance)) {
          counted++;
          healthy += isHealthy(instance.status(), onlyPassing) ? 1 : 0;
        }
      }
    }
    return new InstanceSelection(onlyPassing, threshold, healthy, counted);
  }

  /** The same from numbers that the caller keeps up to date; see their accessors. */
  public static InstanceSelection of(int threshold, int healthy, int counted, boolean onlyPassing) {
    return new InstanceSelection(onlyPassing, threshold, healthy, counted);
  }

  /** Whether a check with this status lets its instances serve. */
  public static boolean isHealthy(CheckStatus status, boolean onlyPassing) {
    return status == CheckStatus.PASSING || (status == CheckStatus.WARNING && !onlyPassing);
  }

  /** The threshold of one instance, percent; the highest of all instances applies. */
  public static int thresholdOf(Service service) {
    @Nullable String text = service.meta().get(THRESHOLD);
    if (text == null) {
      return 0;
    }
    try {
      return Math.clamp(Integer.parseInt(text), 0, PERCENT);
    } catch (NumberFormatException e) {
      return 0; // agents validate definitions, but clients of the API may write any text
    }
  }

  /** Whether an operator or the agent keeps the instance out of service for now. */
  public static boolean isOutOfService(Instance instance) {
    for (Versioned<Check> versioned : instance.checks()) {
      if (takesOutOfService(versioned.value(), instance.service().value())) {
        return true;
      }
    }
    return false;
  }

  /** Whether this check of the service is the reason for that. */
  public static boolean takesOutOfService(Check check, Service service) {
    return switch (check.type()) {
      case Check.MAINTENANCE, Check.ANNOUNCEMENT -> check.status() == CheckStatus.CRITICAL;
      default -> drains(check, service);
    };
  }

  /** Whether the check of this service represents the weight 0, set by an operator. */
  public static boolean drains(Check check, Service service) {
    return check.type().equals(Check.WEIGHT)
        && check.status() == CheckStatus.PASSING
        && service.weights().passing() == 0;
  }

  /** Whether the share of healthy instances is below the threshold, so that all are selected. */
  public boolean protects() {
    return healthy * PERCENT < threshold * counted;
  }

  /** Whether the instance is selected. */
  public boolean selects(Instance instance) {
    // An instance with a weight is not drained, so a second look at its checks is not needed.
    return isHealthy(instance.status(), onlyPassing)
        ? instance.service().value().weights().passing() > 0 || !isOutOfService(instance)
        : protects() && !isOutOfService(instance);
  }

  /** Whether the instance is selected although it is unhealthy. */
  public boolean selectsForProtection(Instance instance) {
    return !isHealthy(instance.status(), onlyPassing) && selects(instance);
  }

  /** The threshold in percent; 0: none. */
  public int threshold() {
    return threshold;
  }

  /** Number of healthy instances, if there is a threshold. */
  public int healthy() {
    return healthy;
  }

  /** Number of instances that count; those taken out of service on purpose do not. */
  public int counted() {
    return counted;
  }
}
