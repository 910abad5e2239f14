package io.discovery.localstate;

import io.discovery.localstate.definition.ResultHandling;
import java.nio.charset.StandardCharsets;

/** Limits the size of check outputs. */
public final class CheckOutput {
  /** Maximum size in UTF-8 bytes: the same as in Consul, and small enough for replication. */
  public static final int MAX_BYTES = ResultHandling.MAX_OUTPUT;

  private static final String CAPTURED = "Captured ";

  private CheckOutput() {}

  /**
   * The text or, if it is longer than {@link #MAX_BYTES}, its beginning with a note of the full
   * size.
   */
  public static String head(String text) {
    return head(text, MAX_BYTES);
  }

  /**
   * The same for a check with a lower limit.
   *
   * @param most how many bytes are kept, at most {@link #MAX_BYTES}; the note is added if it fits
   *     into {@link #MAX_BYTES}
   */
  public static String head(String text, int most) {
    // A char takes at most three bytes, so short outputs need not be encoded to get their size.
    if (text.length() * 3L <= most) {
      return text;
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length <= most) {
      return text;
    }
    String note = " ... (" + bytes.length + " bytes)";
    int end = Math.min(most, MAX_BYTES - note.length());
    while (isContinuation(bytes[end])) {
      end--;
    }
    return new String(bytes, 0, end, StandardCharsets.UTF_8) + note;
  }

  /**
   * The last bytes of an output as text. Invalid UTF-8 is replaced. If the beginning was cut off, a
   * first line says so, with the same text as in Consul.
   *
   * @param tail the last bytes, at least as many as are kept unless there were fewer
   * @param total how many bytes there were
   * @param most how many bytes are kept, at most {@link #MAX_BYTES}; the note is added if it fits
   *     into {@link #MAX_BYTES}
   */
  public static String tail(byte[] tail, long total, int most) {
    String text = new String(tail, StandardCharsets.UTF_8);
    byte[] clean = text.getBytes(StandardCharsets.UTF_8);
    if (total <= tail.length && clean.length <= most) {
      return text;
    }
    int kept = Math.min(most, MAX_BYTES - note(MAX_BYTES, total).length());
    int start = Math.max(0, clean.length - kept);
    while (start < clean.length && isContinuation(clean[start])) {
      start++;
    }
    String rest = new String(clean, start, clean.length - start, StandardCharsets.UTF_8);
    return note(clean.length - start, total) + rest;
  }

  /** Whether {@link #tail} has cut off the beginning of this text. */
  public static boolean lacksBeginning(String text) {
    return text.startsWith(CAPTURED);
  }

  private static String note(int kept, long total) {
    return CAPTURED + kept + " of " + total + " bytes\n...\n";
  }

  private static boolean isContinuation(byte b) {
    return (b & 0xc0) == 0x80;
  }
}
