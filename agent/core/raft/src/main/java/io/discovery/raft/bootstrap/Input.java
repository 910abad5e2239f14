package io.discovery.raft.bootstrap;

import java.util.List;
import java.util.UUID;

/** The inputs of {@link Bootstrap#step}. */
public sealed interface Input {
  /** Only time has passed: the first input of all, and the one at {@link Output#wakeAt}. */
  record TimePassed() implements Input {}

  /** A query of another server; {@link Output#reply} of the same step is the answer. */
  record Queried(PeerStatus peerStatus) implements Input {}

  /**
   * The answer to a {@link PeerQuery} of this process.
   *
   * @param address {@link PeerQuery#address}
   */
  record Answered(String address, PeerStatus peerStatus) implements Input {}

  /**
   * A {@link PeerQuery} failed.
   *
   * @param address {@link PeerQuery#address}
   * @param why for an operator, in a few words: "connection refused"
   */
  record Unreachable(String address, String why) implements Input {}

  /** The state from {@link Output#persist} is durable. */
  record Persisted() implements Input {}

  /**
   * The state from {@link Output#persist} could not be stored because the disk is full. The next
   * start may or may not find it; no server was told of it.
   *
   * @param why for an operator: what is full, and the remedy
   */
  record NotPersisted(String why) implements Input {}

  /**
   * The server joins a cluster ({@link JoinableCluster}), and belongs to it for ever. Ignored if it
   * has a promise or belongs to a cluster; otherwise {@link Output#formed} follows.
   */
  record Join(UUID cluster) implements Input {}

  /**
   * Addresses of servers that other programs reported. They are polled like those of the settings
   * until this server belongs to a cluster. Each input replaces the addresses of the one before.
   *
   * @param addresses at most {@link Settings#MAX_ADDRESSES} are used
   */
  record Discovered(List<String> addresses) implements Input {
    public Discovered {
      addresses = List.copyOf(addresses);
    }
  }
}
