package io.discovery.api.model;

import java.util.List;

/**
 * The services that a machine has asked for.
 *
 * @param recorded whether the machine's agent reports its lookups
 * @param services the latest is first
 */
public record LookupsJson(boolean recorded, List<UsedService> services) {
  /** Followed by the name of the machine. */
  public static final String PATH = "/v1/fleet/lookups/";

  /**
   * A service, and one way in which it was asked for.
   *
   * @param datacenter empty for that of the machine
   * @param via dns, http, query, template or puppet
   */
  public record UsedService(String service, String datacenter, String via, String last) {}
}
