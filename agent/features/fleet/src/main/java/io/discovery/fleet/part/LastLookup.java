package io.discovery.fleet.part;

import io.discovery.catalog.fleet.ServiceLookup;

/**
 * When a lookup was made last.
 *
 * @param time seconds since the epoch, on the clock of the agent that has answered
 */
public record LastLookup(ServiceLookup lookup, long time) {
  /** Approximate memory of the two records and a name's object. */
  private static final int OBJECT_BYTES = 112;

  int bytes() {
    return OBJECT_BYTES
        + lookup.service().length()
        + lookup.datacenter().length()
        + lookup.client().length();
  }
}
