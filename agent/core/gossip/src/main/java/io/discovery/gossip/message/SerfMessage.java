package io.discovery.gossip.message;

import java.util.List;

/** Messages of the Serf layer, version 5 of its protocol. Times are those of Lamport clocks. */
public sealed interface SerfMessage {
  /** A member is leaving, or an operator removes it. */
  record LeaveIntent(long time, String node, boolean prune) implements SerfMessage {}

  /** A member has joined, or refutes that it leaves. */
  record JoinIntent(long time, String node) implements SerfMessage {}

  /**
   * A user event.
   *
   * @param coalesce whether several events of the same name may be reported as one
   */
  record Event(long time, String name, byte[] payload, boolean coalesce) implements SerfMessage {}

  /**
   * A query to all members that match the filters.
   *
   * @param id random, unsigned 32 bits; together with the time it identifies the query
   * @param source where to send the answers
   * @param filters all must match; if empty, the query is for all members
   * @param ack whether each matching member acknowledges the query at once
   * @param broadcast whether members forward the query
   * @param relayFactor number of other members that forward each answer as well, 0 to 255
   * @param timeoutNanos how long answers are accepted
   */
  record Query(
      long time,
      long id,
      Endpoint source,
      String sourceNode,
      List<Filter> filters,
      boolean ack,
      boolean broadcast,
      int relayFactor,
      long timeoutNanos,
      String name,
      byte[] payload)
      implements SerfMessage {
    public Query {
      filters = List.copyOf(filters);
    }
  }

  /** Selects the members that a query is for. */
  sealed interface Filter {
    /** Selects members by name. */
    record Nodes(List<String> names) implements Filter {
      public Nodes {
        names = List.copyOf(names);
      }
    }

    /** Selects members with a tag in which the regular expression is found. */
    record Tag(String tag, String expression) implements Filter {}
  }

  /**
   * An answer to a query.
   *
   * @param ack whether it only acknowledges the query
   */
  record Response(long time, long id, String from, boolean ack, byte[] payload)
      implements SerfMessage {}

  /** A message to forward unchanged to one member: a second path for an answer. */
  record Relay(Endpoint to, String node, SerfMessage content) implements SerfMessage {}
}
