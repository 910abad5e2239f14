package io.discovery.gossip.wire;

/** Message types of the Serf layer: the first byte of a message. */
final class SerfType {
  static final int LEAVE = 0;
  static final int JOIN = 1;
  static final int PUSH_PULL = 2;
  static final int EVENT = 3;
  static final int QUERY = 4;
  static final int RESPONSE = 5;
  static final int CONFLICT_RESPONSE = 6;
  static final int KEY_REQUEST = 7;
  static final int KEY_RESPONSE = 8;
  static final int RELAY = 9;

  private SerfType() {}
}
