package io.discovery.gossip.wire;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads a sequence of MessagePack values of any shape. Consul encodes its snapshots with the same
 * library as its gossip. Used by one thread.
 */
public final class MessagePackValues {
  /** Deeper than any record of Consul, and far from the end of the stack. */
  private static final int MAX_DEPTH = 64;

  private final MessagePackToken token = new MessagePackToken();
  private final byte[] bytes;
  private int at;

  public MessagePackValues(byte[] bytes) {
    this.bytes = bytes;
  }

  public boolean hasNext() {
    return at < bytes.length;
  }

  /** Reads one byte that is not MessagePack; there must be one. */
  public int nextByte() {
    return bytes[at++] & 0xff;
  }

  /**
   * Reads null, or a Boolean, Long, Double, List, or Map with texts as keys. Text and bytes are a
   * byte array, and so is an extension, without its type. A number that needs 64 bits unsigned is
   * negative.
   */
  public @Nullable Object next() throws MalformedMessage {
    return next(0);
  }

  private @Nullable Object next(int depth) throws MalformedMessage {
    if (!token.read(bytes, at, bytes.length)
        || token.reach() + token.within() > bytes.length - at) {
      throw new MalformedMessage("the value at byte " + at + " is truncated");
    }
    if (depth > MAX_DEPTH) {
      throw new MalformedMessage("the value at byte " + at + " is nested too deeply");
    }
    int content = at + token.length;
    at += (int) token.reach();
    return switch (token.kind) {
      case NOTHING -> null;
      case FLAG -> token.value != 0;
      case NUMBER -> token.value;
      case REAL -> Double.longBitsToDouble(token.value);
      case RAW -> Arrays.copyOfRange(bytes, content, at);
      case EXTENSION -> Arrays.copyOfRange(bytes, content + 1, at);
      case LIST -> list(token.value, depth + 1);
      case MAP -> map(token.value, depth + 1);
    };
  }

  private List<@Nullable Object> list(long length, int depth) throws MalformedMessage {
    List<@Nullable Object> list = new ArrayList<>();
    for (long i = 0; i < length; i++) {
      list.add(next(depth));
    }
    return list;
  }

  private Map<String, @Nullable Object> map(long pairs, int depth) throws MalformedMessage {
    Map<String, @Nullable Object> map = new LinkedHashMap<>();
    for (long i = 0; i < pairs; i++) {
      Object key = next(depth);
      map.put(
          key instanceof byte[] raw ? new String(raw, StandardCharsets.UTF_8) : String.valueOf(key),
          next(depth));
    }
    return map;
  }
}
