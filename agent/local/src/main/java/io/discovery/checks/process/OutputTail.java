package io.discovery.checks.process;

import io.discovery.localstate.CheckOutput;

/** The last bytes of an output of any length. Used by one thread. */
public final class OutputTail {
  private final int maxBytes;
  private final byte[] ring;
  private long total;

  /**
   * @param maxBytes how many bytes are kept, at most {@link CheckOutput#MAX_BYTES}
   */
  public OutputTail(int maxBytes) {
    this.maxBytes = maxBytes;
    this.ring = new byte[maxBytes];
  }

  public void add(byte[] bytes, int length) {
    for (int i = Math.max(0, length - ring.length); i < length; i++) {
      ring[(int) ((total + i) % ring.length)] = bytes[i];
    }
    total += length;
  }

  /** At most {@link CheckOutput#MAX_BYTES} of text, with a note if earlier output was cut off. */
  public String text() {
    int kept = (int) Math.min(total, ring.length);
    byte[] last = new byte[kept];
    for (int i = 0; i < kept; i++) {
      last[i] = ring[(int) ((total - kept + i) % ring.length)];
    }
    return CheckOutput.tail(last, total, maxBytes);
  }
}
