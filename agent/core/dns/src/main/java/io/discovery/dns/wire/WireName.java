package io.discovery.dns.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A domain name in the wire format without compression (RFC 1035 §3.1): labels, each preceded by
 * its length, with the empty label of the root at the end. Names are compared without regard to
 * ASCII case.
 */
public final class WireName {
  /** RFC 1035 §2.3.4, in bytes. */
  public static final int MAX_LABEL = 63;

  /** RFC 1035 §2.3.4, in bytes, lengths and root included. */
  public static final int MAX_NAME = 255;

  public static final WireName ROOT = new WireName(new byte[1]);

  private final byte[] wire;

  private WireName(byte[] wire) {
    this.wire = wire;
  }

  /** Converts a name with dots, the last one optional; null if it is not a valid DNS name. */
  public static @Nullable WireName of(String dotted) {
    byte[] text = dotted.getBytes(StandardCharsets.UTF_8);
    int length = text.length;
    if (length > 0 && text[length - 1] == '.') {
      length--;
    }
    if (length == 0) {
      return dotted.equals(".") ? ROOT : null;
    }
    if (length + 2 > MAX_NAME) {
      return null;
    }
    byte[] wire = new byte[length + 2];
    int labelAt = 0;
    for (int i = 0; i <= length; i++) {
      if (i < length && text[i] != '.') {
        wire[i + 1] = text[i];
        continue;
      }
      int labelLength = i - labelAt;
      if (labelLength == 0 || labelLength > MAX_LABEL) {
        return null;
      }
      wire[labelAt] = (byte) labelLength;
      labelAt = i + 1;
    }
    return new WireName(wire);
  }

  /** Copies a well-formed name from a message. */
  public static WireName copyOf(byte[] message, int from, int length) {
    return new WireName(Arrays.copyOfRange(message, from, from + length));
  }

  /** The name of dotted labels below another name; null if it is not a valid DNS name. */
  public static @Nullable WireName below(String dotted, WireName parent) {
    WireName relative = dotted.endsWith(".") ? null : of(dotted);
    if (relative == null) {
      return null;
    }
    int own = relative.wire.length - 1;
    if (own + parent.wire.length > MAX_NAME) {
      return null;
    }
    byte[] joined = Arrays.copyOf(relative.wire, own + parent.wire.length);
    System.arraycopy(parent.wire, 0, joined, own, parent.wire.length);
    return new WireName(joined);
  }

  public int length() {
    return wire.length;
  }

  public byte[] bytes() {
    return wire;
  }

  /**
   * The position at which this name ends with the part of the other name from {@code from} on, or
   * -1.
   */
  public int endsWith(WireName other, int from) {
    int at = wire.length - (other.wire.length - from);
    for (int label = 0; label <= at; label += wire[label] + 1) {
      if (label == at) {
        return matches(other, from, at) ? at : -1;
      }
      if (wire[label] == 0) {
        break;
      }
    }
    return -1;
  }

  private boolean matches(WireName other, int from, int at) {
    for (int i = at, j = from; i < wire.length; i++, j++) {
      if (fold(wire[i]) != fold(other.wire[j])) {
        return false;
      }
    }
    return true;
  }

  /**
   * Converts to lower case (ASCII). Lengths of labels are below {@code 'A'}, so they do not change.
   */
  public static byte fold(byte b) {
    return b >= 'A' && b <= 'Z' ? (byte) (b | 0x20) : b;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof WireName name && name.wire.length == wire.length && matches(name, 0, 0);
  }

  @Override
  public int hashCode() {
    int hash = 1;
    for (byte b : wire) {
      hash = 31 * hash + fold(b);
    }
    return hash;
  }

  /** The name with dots, for messages to operators; bytes that are not UTF-8 are replaced. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (int at = 0; wire[at] != 0; at += wire[at] + 1) {
      text.append(new String(wire, at + 1, wire[at], StandardCharsets.UTF_8)).append('.');
    }
    return text.isEmpty() ? "." : text.toString();
  }
}
