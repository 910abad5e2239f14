package io.discovery.federation.source;

/** Where the data of an answer comes from. */
public enum Source {
  /** The catalog that this server has applied from its log. */
  REPLICA,
  /** The leader, whose topics a lagging server follows. */
  LEADER,
  /** Another server, which has a leader while this one has none. */
  RELAY,
  /** The topics that a client agent follows. */
  COPY,
  /** What the agent had stored before its start. */
  DISK,
  /** The answer waits for a source, or fails. */
  NONE
}
