package io.discovery.dns;

import io.discovery.catalog.registry.Instance;

/**
 * An instance in an answer.
 *
 * @param priority of its SRV record; clients try lower ones first (RFC 2782)
 * @param rank see {@link Answer.Choice}
 * @param ttl of its records, s
 */
record SelectedInstance(Instance instance, String datacenter, int priority, int rank, int ttl) {
  /** The priority of the instances of one datacenter, or of the nearest one. */
  static final int FIRST_PRIORITY = 1;
}
