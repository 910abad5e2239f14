package io.discovery.gossip;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.ProtocolVersions;
import java.util.Map;

/**
 * A member as it is in the member list.
 *
 * @param tags that the member has published
 * @param suspected whether a member got no answer from it and it has not refuted that yet; it
 *     counts as alive until the suspicion ends
 */
public record Member(
    String name,
    Endpoint endpoint,
    Map<String, String> tags,
    Status status,
    boolean suspected,
    ProtocolVersions versions) {
  /**
   * Tag that identifies the machine independently of its name and address: the id in its data
   * directory.
   */
  public static final String ID = "id";

  public Member {
    tags = Map.copyOf(tags);
  }

  /** Status of a member. */
  public enum Status {
    NONE(0),
    ALIVE(1),
    LEAVING(2),
    LEFT(3),
    FAILED(4);

    private final int number;

    Status(int number) {
      this.number = number;
    }

    /** Returns the number that the HTTP API and the protocol use. */
    public int number() {
      return number;
    }
  }
}
