package io.discovery.document;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Decodes bytes and refuses everything that is not UTF-8 text of at most {@link
 * JsonDocument#MAX_BYTES}.
 */
final class Utf8 {
  private static final String SAVE_AS = "save it as UTF-8";

  /** Some editors write it at the beginning of a file; it is not part of the text. */
  private static final byte[] BYTE_ORDER_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

  private Utf8() {}

  static char[] decode(String source, byte[] bytes) throws DocumentException {
    return decode(source, bytes, JsonDocument.MAX_BYTES);
  }

  static char[] decode(String source, byte[] bytes, int maxBytes) throws DocumentException {
    if (bytes.length > maxBytes) {
      throw JsonDocument.refuse(
          source,
          Position.START,
          "it has " + bytes.length + " bytes",
          "larger than " + maxBytes + " bytes",
          "split the file, or move data that is not a definition out of it");
    }
    refuseOtherEncodings(source, bytes);
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    CharBuffer chars = CharBuffer.allocate(bytes.length);
    ByteBuffer in = ByteBuffer.wrap(withoutMark(bytes));
    CoderResult result = decoder.decode(in, chars, true);
    chars.flip();
    if (result.isError()) {
      int bad = in.get() & 0xff;
      throw JsonDocument.refuse(
          source,
          positionAfter(chars),
          "byte 0x" + Integer.toHexString(bad),
          "not valid UTF-8",
          SAVE_AS);
    }
    char[] text = new char[chars.remaining()];
    chars.get(text);
    return text;
  }

  /**
   * The text after encoding and decoding in UTF-8. An escape sequence can produce half a surrogate
   * pair, for example if a program cut the text at a fixed length; it becomes "?". Otherwise the
   * declaration would never be equal to the catalog entry, and the agent would write it again and
   * again.
   */
  static String asStored(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }

  static byte[] withoutMark(byte[] bytes) {
    int mark = BYTE_ORDER_MARK.length;
    return Arrays.equals(bytes, 0, Math.min(mark, bytes.length), BYTE_ORDER_MARK, 0, mark)
        ? Arrays.copyOfRange(bytes, mark, bytes.length)
        : bytes;
  }

  private static void refuseOtherEncodings(String source, byte[] bytes) throws DocumentException {
    int first = bytes.length > 0 ? bytes[0] & 0xff : -1;
    int second = bytes.length > 1 ? bytes[1] & 0xff : -1;
    boolean marked = (first == 0xff && second == 0xfe) || (first == 0xfe && second == 0xff);
    boolean halved = (first == 0 && second > 0) || (first > 0 && second == 0);
    if (marked || halved) {
      throw JsonDocument.refuse(
          source, Position.START, "", "the text is in UTF-16 or UTF-32, not in UTF-8", SAVE_AS);
    }
    for (int i = 0; i < bytes.length; i++) {
      if (bytes[i] == 0) {
        throw JsonDocument.refuse(
            source,
            positionAfter(new String(bytes, 0, i, StandardCharsets.ISO_8859_1)),
            "",
            "contains a NUL byte: the write was interrupted, or this is not a text file",
            "write the file again under a temporary name, then rename it");
      }
    }
  }

  private static Position positionAfter(CharSequence text) {
    int line = 1;
    int column = 1;
    for (int i = 0; i < text.length(); i++) {
      boolean newline = text.charAt(i) == '\n';
      column = newline ? 1 : column + 1;
      line = newline ? line + 1 : line;
    }
    return new Position(line, column);
  }
}
