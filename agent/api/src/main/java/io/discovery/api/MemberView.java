package io.discovery.api;

import java.util.List;
import java.util.SortedMap;

/** The members of the cluster, as gossip knows them. Any thread; all methods return at once. */
public interface MemberView {
  /** This agent. */
  Member self();

  /** All members, this agent included. */
  List<Member> members();

  /**
   * A member, in the terms of the Serf protocol.
   *
   * @param tags {@code role}, {@code dc}, {@code id}, {@code build}, {@code vsn} …
   * @param protocol versions of the gossip protocol
   * @param delegate versions of the messages that gossip carries
   */
  record Member(
      String name,
      String address,
      int port,
      SortedMap<String, String> tags,
      Status status,
      Versions protocol,
      Versions delegate) {
    /** The same member with another name. */
    Member named(String other) {
      return new Member(other, address, port, tags, status, protocol, delegate);
    }
  }

  /** Lowest and highest supported version of a protocol, and the version in use. */
  record Versions(int lowest, int highest, int current) {}

  /** Status of a member, with its number on the wire. */
  enum Status {
    NONE(0),
    ALIVE(1),
    LEAVING(2),
    LEFT(3),
    FAILED(4);

    private final int code;

    Status(int code) {
      this.code = code;
    }

    /** The number on the wire. */
    public int code() {
      return code;
    }
  }
}
