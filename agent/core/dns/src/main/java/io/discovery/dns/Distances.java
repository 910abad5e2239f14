package io.discovery.dns;

/** Estimated round trip times between the nodes of the own datacenter. Immutable. */
public interface Distances {
  /** The distance to or from a node without a coordinate. */
  long UNKNOWN = Long.MAX_VALUE;

  /** Knows no node. */
  Distances NONE =
      new Distances() {
        @Override
        public String ownNode() {
          return "";
        }

        @Override
        public long nanos(String from, String to) {
          return UNKNOWN;
        }
      };

  /** The name of this agent's node. */
  String ownNode();

  /** The round trip time, or {@link #UNKNOWN}. */
  long nanos(String from, String to);
}
