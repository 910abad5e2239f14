package io.discovery.gossip.wire;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a sequence of completely received values, as tolerantly as memberlist does: nil is read as
 * zero, false or empty, and numbers may have any width.
 */
final class MessagePackReader {
  private final MessagePackToken token = new MessagePackToken();
  private final byte[] bytes;
  private final int end;
  private final String name;
  private int at;

  /**
   * @param end of the received bytes
   * @param name of the field, for error messages
   */
  MessagePackReader(byte[] bytes, int at, int end, String name) {
    this.bytes = bytes;
    this.at = at;
    this.end = end;
    this.name = name;
  }

  /** Whether the next value is nil; skips it then. */
  boolean nothing() throws MalformedMessage {
    boolean nothing = token.read(bytes, at, end) && token.kind == MessagePackToken.Kind.NOTHING;
    if (nothing) {
      at += token.length;
    }
    return nothing;
  }

  /** Reads a map whose keys are names. */
  Fields fields() throws MalformedMessage {
    Fields fields = new Fields(bytes, at, end);
    at = fields.end();
    return fields;
  }

  /** Reads the head of a list and returns its length. */
  int list(int most) throws MalformedMessage {
    return many(MessagePackToken.Kind.LIST, "not a list", most);
  }

  /** Reads the head of a map and returns its number of pairs. */
  int map(int most) throws MalformedMessage {
    return many(MessagePackToken.Kind.MAP, "not a map", most);
  }

  /** Reads text that must be the same when it is encoded again. */
  String text(int most) throws MalformedMessage {
    String text = displayText(most);
    // The decoder replaces invalid bytes by this character, and no valid text contains it.
    if (text.indexOf('\ufffd') >= 0) {
      throw refused("not valid UTF-8");
    }
    return text;
  }

  /** Reads text that is only displayed. */
  String displayText(int most) throws MalformedMessage {
    int length = raw("not a text", most);
    return new String(bytes, at - length, length, StandardCharsets.UTF_8);
  }

  /**
   * @param most limit of the number of texts
   * @param bytes limit of the length of each
   */
  List<String> texts(int most, int bytes) throws MalformedMessage {
    List<String> texts = new ArrayList<>();
    for (int left = list(most); left > 0; left--) {
      texts.add(text(bytes));
    }
    return texts;
  }

  byte[] raw(int most) throws MalformedMessage {
    int length = raw("not bytes", most);
    byte[] raw = new byte[length];
    System.arraycopy(bytes, at - length, raw, 0, length);
    return raw;
  }

  /** Reads a number that is not negative. */
  long number(long most) throws MalformedMessage {
    next();
    return switch (token.kind) {
      case NOTHING -> 0;
      case NUMBER -> {
        if (token.value < 0 || token.value > most) {
          throw refused("not between 0 and " + most);
        }
        yield token.value;
      }
      case FLAG, REAL, RAW, LIST, MAP, EXTENSION -> throw refused("not a number");
    };
  }

  /**
   * Reads a Lamport time. A clock that counts events never reaches 2^63, so such times are read as
   * older than all others.
   */
  long time() throws MalformedMessage {
    next();
    return switch (token.kind) {
      case NOTHING -> 0;
      case NUMBER -> Math.max(token.value, 0);
      case FLAG, REAL, RAW, LIST, MAP, EXTENSION -> throw refused("not a number");
    };
  }

  double real() throws MalformedMessage {
    next();
    return switch (token.kind) {
      case NOTHING -> 0;
      case REAL -> Double.longBitsToDouble(token.value);
      case NUMBER -> token.value;
      case FLAG, RAW, LIST, MAP, EXTENSION -> throw refused("not a number");
    };
  }

  boolean flag() throws MalformedMessage {
    next();
    return switch (token.kind) {
      case NOTHING -> false;
      case FLAG, NUMBER -> token.value != 0;
      case REAL, RAW, LIST, MAP, EXTENSION -> throw refused("neither true nor false");
    };
  }

  /** Skips the head of text or bytes and returns the length. */
  private int raw(String otherwise, int most) throws MalformedMessage {
    next();
    return switch (token.kind) {
      case NOTHING -> 0;
      case RAW -> {
        if (token.value > end - at) {
          throw refused("truncated");
        }
        if (token.value > most) {
          throw refused("longer than " + most + " bytes");
        }
        at += (int) token.value;
        yield (int) token.value;
      }
      case FLAG, NUMBER, REAL, LIST, MAP, EXTENSION -> throw refused(otherwise);
    };
  }

  private int many(MessagePackToken.Kind kind, String otherwise, int most) throws MalformedMessage {
    next();
    if (token.kind == MessagePackToken.Kind.NOTHING) {
      return 0;
    }
    if (token.kind != kind) {
      throw refused(otherwise);
    }
    if (token.within() > end - at) {
      throw refused("truncated");
    }
    if (token.value > most) {
      throw refused("too long: it has " + token.value + " entries, and the limit is " + most);
    }
    return (int) token.value;
  }

  private void next() throws MalformedMessage {
    if (!token.read(bytes, at, end)) {
      throw refused("truncated");
    }
    at += token.length;
  }

  private MalformedMessage refused(String why) {
    return new MalformedMessage("the field " + name + " is " + why);
  }
}
