package io.discovery.catalog.expected;

import io.discovery.catalog.registry.InstanceKey;
import io.discovery.catalog.values.FoldedNames;

/**
 * Why an instance or a machine is no longer expected.
 *
 * @param serviceId empty for the machine itself, and so is {@code service}
 * @param author who or what has retired it; empty for other reasons
 * @param millis cluster time
 * @param unreported whether a declared instance was retired or withdrawn, and the leader has not
 *     dealt with the loss of its service since
 */
public record Removal(
    String node,
    String serviceId,
    String service,
    Reason reason,
    String author,
    long millis,
    boolean unreported) {
  /** How long it is kept: longer than an outage of the servers delays a notification, ms. */
  public static final long KEPT_MILLIS = 86_400_000;

  /** Snapshots contain the names. */
  public enum Reason {
    /** Somebody has decided that the machine does not return. */
    RETIRED,
    /** The machine runs, and no longer declares the instance. */
    WITHDRAWN,
    /** The machine has not returned in time. */
    EXPIRED,
    /** The machine runs under another name. */
    RENAMED
  }

  public Removal(
      String node, String serviceId, String service, Reason reason, String author, long millis) {
    this(node, serviceId, service, reason, author, millis, false);
  }

  /** The same removal, which is unreported if it is wanted and of a declared instance. */
  public Removal declared(boolean isDeclared) {
    boolean isWanted = reason == Reason.RETIRED || reason == Reason.WITHDRAWN;
    return new Removal(node, serviceId, service, reason, author, millis, isDeclared && isWanted);
  }

  Removal settled() {
    return new Removal(node, serviceId, service, reason, author, millis);
  }

  public InstanceKey key() {
    return new InstanceKey(FoldedNames.fold(node), serviceId);
  }
}
