package io.discovery.localstate.definition;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.document.Problem;
import java.time.Duration;

/**
 * The definition of one check.
 *
 * @param id unique on this agent
 * @param serviceId the service instance that the check applies to; empty for the whole node
 * @param initialStatus the status until the first result
 * @param interval between the starts of two runs; zero for a check that is not run
 * @param timeout of one run; zero for a check that is not run
 */
public record CheckDefinition(
    String id,
    String name,
    String notes,
    String serviceId,
    CheckStatus initialStatus,
    CheckKind kind,
    Duration interval,
    Duration timeout,
    ResultHandling handling) {

  /** A check whose results take effect at once. */
  public CheckDefinition(
      String id,
      String name,
      String notes,
      String serviceId,
      CheckStatus initialStatus,
      CheckKind kind,
      Duration interval,
      Duration timeout) {
    this(
        id, name, notes, serviceId, initialStatus, kind, interval, timeout, ResultHandling.DEFAULT);
  }

  /** The same check with another id, for another service. */
  public CheckDefinition movedTo(String newId, String service) {
    return new CheckDefinition(
        newId, name, notes, service, initialStatus, kind, interval, timeout, handling);
  }

  /** A check that stands in for this one, and is critical with the problem as its output. */
  public CheckDefinition refused(Problem why) {
    return new CheckDefinition(
        id,
        name,
        notes,
        serviceId,
        CheckStatus.CRITICAL,
        new CheckKind.Refused(why),
        Duration.ZERO,
        Duration.ZERO);
  }

  /**
   * Equal for definitions that produce the same results, in every process and version; never 0. A
   * check whose digest is unchanged keeps its status when the definition is read again.
   */
  public long digest() {
    return CheckDigest.of(this);
  }
}
