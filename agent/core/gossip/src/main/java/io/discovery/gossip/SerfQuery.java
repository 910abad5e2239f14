package io.discovery.gossip;

import io.discovery.gossip.message.SerfMessage;
import java.util.List;

/**
 * A query of this member.
 *
 * @param filters all must match; if empty, the query is for all members
 * @param ack whether members acknowledge that they received it
 * @param relayFactor number of other members that forward each answer as well
 * @param timeoutNanos how long answers are accepted; 0 for a default that is long enough to reach
 *     all members
 */
public record SerfQuery(
    String name,
    byte[] payload,
    List<SerfMessage.Filter> filters,
    boolean ack,
    int relayFactor,
    long timeoutNanos) {
  public SerfQuery {
    filters = List.copyOf(filters);
  }
}
