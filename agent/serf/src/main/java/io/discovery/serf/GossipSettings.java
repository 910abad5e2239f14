package io.discovery.serf;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.swim.Timing;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Identity and configuration of this member.
 *
 * @param listen address for packets and streams
 * @param advertised address that this member publishes to others
 * @param data data directory of the agent
 * @param reconnectTimeout time after which a failed member is removed from the list
 */
public record GossipSettings(
    String node,
    InetSocketAddress listen,
    Endpoint advertised,
    Map<String, String> tags,
    Path data,
    Duration reconnectTimeout,
    Timing timing,
    Joins joins,
    Encryption encryption) {
  public GossipSettings {
    tags = Map.copyOf(tags);
  }

  /**
   * The members to join at the start.
   *
   * @param startJoin {@code host:port} of members to join; retryMax does not apply to them
   * @param retryJoin {@code host:port} of members to join repeatedly
   * @param retryInterval longest pause between two attempts
   * @param retryMax number of such pauses after which the agent gives up; 0 for never
   * @param afterLeave whether it rejoins the members of the last run although it had left
   */
  public record Joins(
      List<String> startJoin,
      List<String> retryJoin,
      Duration retryInterval,
      int retryMax,
      boolean afterLeave) {
    public Joins {
      startJoin = List.copyOf(startJoin);
      retryJoin = List.copyOf(retryJoin);
    }

    /** Returns the addresses of both lists, each once. */
    List<String> all() {
      return Stream.concat(startJoin.stream(), retryJoin.stream()).distinct().toList();
    }
  }

  /**
   * Encryption of messages.
   *
   * @param key in base64, selects the stored keys ({@link KeyringHistory}); empty for none
   * @param verifyIncoming whether unencrypted messages are dropped
   * @param verifyOutgoing whether this member encrypts its messages
   * @param kept whether the keys are stored
   */
  public record Encryption(
      String key, boolean verifyIncoming, boolean verifyOutgoing, boolean kept) {
    /** Omits the key, so that it does not appear in logs. */
    @Override
    public String toString() {
      return "Encryption";
    }
  }
}
