package io.discovery.gossip.wire;

/**
 * Finds the end of values, also while they arrive. It reads each byte once, however the bytes are
 * divided. It counts the values that are still to come instead of recursing, so nesting cannot
 * overflow the stack.
 */
final class ValueScanner {
  private final MessagePackToken token = new MessagePackToken();
  private final int bound;

  /** Start of the next value. It may be after the received bytes, but never after the bound. */
  private long at;

  private long expected;

  /**
   * @param at start of the first value
   * @param bound that the values must not exceed
   */
  ValueScanner(int at, int bound) {
    this.at = at;
    this.bound = bound;
  }

  /** Expects that number of further values. */
  void expect(long values) throws MalformedMessage {
    expected += values;
    check();
  }

  /** Expects that number of bytes after all expected values. */
  void expectBytes(long bytes) throws MalformedMessage {
    at += bytes;
    check();
  }

  /**
   * Scans the received bytes.
   *
   * @param end of the received bytes
   * @return whether all expected values are complete
   */
  boolean complete(byte[] bytes, int end) throws MalformedMessage {
    while (expected > 0) {
      if (at >= end || !token.read(bytes, (int) at, end)) {
        return false;
      }
      at += token.reach();
      expected += token.within() - 1;
      check();
    }
    return at <= end;
  }

  /** Returns the end of the expected values. */
  int end() {
    return (int) at;
  }

  private void check() throws MalformedMessage {
    // A value has at least one byte.
    if (at + expected > bound) {
      throw new MalformedMessage(
          "the message announces a size above the limit of " + bound + " bytes");
    }
  }
}
