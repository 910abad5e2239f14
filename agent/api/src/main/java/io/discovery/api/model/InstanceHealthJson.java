package io.discovery.api.model;

/**
 * An instance with its health, and with what its service has besides.
 *
 * @param status passing, warning, critical or maintenance
 * @param absent whether it has left the catalog with its machine
 * @param healthy whether it can serve clients
 * @param answered whether DNS answers it; a protect threshold keeps failed instances there
 * @param unchecked whether it has no check of its own
 * @param healthyOthers number of the other healthy instances of its service
 * @param healthyElsewhere number of those on other machines
 */
public record InstanceHealthJson(
    String node,
    String service,
    String id,
    String status,
    boolean absent,
    boolean healthy,
    boolean answered,
    boolean unchecked,
    int healthyOthers,
    int healthyElsewhere) {
  /** Takes {@code node} or {@code service}. */
  public static final String PATH = "/v1/overview/instances";
}
