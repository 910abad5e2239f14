package io.discovery.gossip.wire;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes MessagePack of the old specification, or only counts the bytes: so a calculated size is
 * always the written size.
 *
 * <p>The names of fields are in alphabetical order, as memberlist writes them. So a forwarded
 * message has the same bytes on all members.
 */
final class MessagePackWriter {
  private static final int FIX_RAW = 0xa0;
  private static final int FIX_RAW_MAX = 31;
  private static final int FIX_MAP = 0x80;
  private static final int FIX_ARRAY = 0x90;
  private static final int FIX_MAX = 15;

  private final byte @Nullable [] to;
  private int length;

  private MessagePackWriter(byte @Nullable [] to) {
    this.to = to;
  }

  /** Returns the size of a message, bytes. */
  static int count(Consumer<MessagePackWriter> content) {
    MessagePackWriter counter = new MessagePackWriter(null);
    content.accept(counter);
    return counter.length;
  }

  /** Returns the encoded message. */
  static byte[] write(Consumer<MessagePackWriter> content) {
    byte[] bytes = new byte[count(content)];
    content.accept(new MessagePackWriter(bytes));
    return bytes;
  }

  /** Writes one byte without a head. */
  MessagePackWriter octet(int octet) {
    if (to != null) {
      to[length] = (byte) octet;
    }
    length++;
    return this;
  }

  /** Writes bytes without a head. */
  MessagePackWriter octets(byte[] octets) {
    if (to != null) {
      System.arraycopy(octets, 0, to, length, octets.length);
    }
    length += octets.length;
    return this;
  }

  /** Writes the head of a map with that number of pairs. */
  MessagePackWriter map(int entries) {
    return entries <= FIX_MAX ? octet(FIX_MAP | entries) : sized(0xde, entries);
  }

  /** Writes the head of a list. */
  MessagePackWriter array(int values) {
    return values <= FIX_MAX ? octet(FIX_ARRAY | values) : sized(0xdc, values);
  }

  /** Writes a list of texts; an empty one is written as nil, as Serf does. */
  MessagePackWriter texts(List<String> texts) {
    if (texts.isEmpty()) {
      return nothing();
    }
    array(texts.size());
    texts.forEach(this::text);
    return this;
  }

  MessagePackWriter text(String text) {
    if (to == null) {
      int size = utf8(text);
      rawOf(size);
      length += size;
      return this;
    }
    return raw(text.getBytes(StandardCharsets.UTF_8));
  }

  MessagePackWriter raw(byte[] bytes) {
    return rawOf(bytes.length).octets(bytes);
  }

  /** Writes bytes; empty ones are written as nil, as Serf does. */
  MessagePackWriter payload(byte[] bytes) {
    return bytes.length == 0 ? nothing() : raw(bytes);
  }

  /** Writes an encoded message as bytes. */
  MessagePackWriter raw(Consumer<MessagePackWriter> content) {
    rawOf(count(content));
    content.accept(this);
    return this;
  }

  /** Writes an unsigned number of up to 64 bits in the shortest format. */
  MessagePackWriter number(long number) {
    if (number >>> 7 == 0) {
      return octet((int) number);
    }
    if (number >>> 8 == 0) {
      return octet(0xcc).bigEndian(number, 1);
    }
    if (number >>> 16 == 0) {
      return octet(0xcd).bigEndian(number, 2);
    }
    if (number >>> 32 == 0) {
      return octet(0xce).bigEndian(number, 4);
    }
    return octet(0xcf).bigEndian(number, 8);
  }

  MessagePackWriter real(double number) {
    return octet(0xcb).bigEndian(Double.doubleToRawLongBits(number), 8);
  }

  MessagePackWriter flag(boolean flag) {
    return octet(flag ? 0xc3 : 0xc2);
  }

  MessagePackWriter nothing() {
    return octet(0xc0);
  }

  private MessagePackWriter rawOf(int size) {
    return size <= FIX_RAW_MAX ? octet(FIX_RAW | size) : sized(0xda, size);
  }

  /** Writes the format with a 16-bit size, or the next one, which has 32 bits. */
  private MessagePackWriter sized(int form, int size) {
    return size >>> 16 == 0 ? octet(form).bigEndian(size, 2) : octet(form + 1).bigEndian(size, 4);
  }

  private MessagePackWriter bigEndian(long number, int bytes) {
    for (int shift = (bytes - 1) * 8; shift >= 0; shift -= 8) {
      octet((int) (number >>> shift));
    }
    return this;
  }

  /**
   * Returns the length of {@link String#getBytes}, which encodes half a surrogate pair as one "?".
   */
  private static int utf8(String text) {
    int size = text.length();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= 0x80) {
        if (c < 0x800) {
          size++;
        } else if (!Character.isSurrogate(c)) {
          size += 2;
        } else if (Character.isHighSurrogate(c)
            && i + 1 < text.length()
            && Character.isLowSurrogate(text.charAt(i + 1))) {
          size += 2;
          i++;
        }
      }
    }
    return size;
  }
}
