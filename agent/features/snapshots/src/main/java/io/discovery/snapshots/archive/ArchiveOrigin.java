package io.discovery.snapshots.archive;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The program whose state an archive holds, as the first bytes of {@code state.bin} show. */
public enum ArchiveOrigin {
  /** This program, in a format that this version reads. */
  DISCOVERY(""),

  /** Consul: a MessagePack map whose only key is {@code LastIndex} ({@code fsm.snapshotHeader}). */
  CONSUL(
      "this snapshot was made by Consul, and discovery cannot restore Consul's state; to import the"
          + " data, run \"discovery import consul -snapshot FILE\""),

  /** Another program, or a newer version of this one. */
  UNKNOWN(
      "this version of discovery cannot read the data format of this snapshot; restore the snapshot"
          + " with the version that saved it, or a newer one");

  /** Format and version, as a line of text that {@code head -1} shows. */
  static final byte[] HEADER = "discovery state 1\n".getBytes(StandardCharsets.US_ASCII);

  private static final byte[] CONSUL_HEADER =
      "\u0081\u00a9LastIndex".getBytes(StandardCharsets.ISO_8859_1);

  private final String refusal;

  ArchiveOrigin(String refusal) {
    this.refusal = refusal;
  }

  /**
   * Determines the origin from the first bytes of the state: as many as {@link #HEADER} has, or all
   * if there are fewer.
   */
  static ArchiveOrigin of(byte[] start) {
    if (Arrays.equals(start, HEADER)) {
      return DISCOVERY;
    }
    boolean consul =
        start.length >= CONSUL_HEADER.length
            && Arrays.equals(
                start, 0, CONSUL_HEADER.length, CONSUL_HEADER, 0, CONSUL_HEADER.length);
    return consul ? CONSUL : UNKNOWN;
  }

  /** Why this program cannot restore the state, and the remedy; empty if it can. */
  public String refusal() {
    return refusal;
  }
}
