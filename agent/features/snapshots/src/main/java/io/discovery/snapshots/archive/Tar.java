package io.discovery.snapshots.archive;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;

/**
 * Headers of a tar archive (POSIX.1-1988 ustar), limited to what regular files with short names
 * need.
 */
public final class Tar {
  static final int BLOCK = 512;

  private static final int NAME = 100;
  private static final int MODE_AT = 100;
  private static final int UID_AT = 108;
  private static final int GID_AT = 116;
  private static final int SIZE_AT = 124;
  private static final int TIME_AT = 136;
  private static final int CHECKSUM_AT = 148;
  private static final int KIND_AT = 156;
  private static final int MAGIC_AT = 257;
  private static final int PREFIX_AT = 345;
  private static final int PREFIX = 155;
  private static final int SHORT_FIELD = 8;
  private static final int LONG_FIELD = 12;
  private static final byte[] MAGIC = "ustar\00000".getBytes(StandardCharsets.US_ASCII);

  /** Only the owner may read the state of a cluster. */
  private static final int MODE = 0600;

  private static final char FILE = '0';

  private Tar() {}

  /**
   * A file in the archive.
   *
   * @param size bytes, at most 8 GiB
   */
  record Header(String name, long size) {}

  /** Writes a whole archive of files, by their ASCII names. */
  public static void write(OutputStream out, Map<String, byte[]> files, long timeSeconds)
      throws IOException {
    for (Map.Entry<String, byte[]> each : files.entrySet()) {
      writeFile(out, each.getKey(), each.getValue(), timeSeconds);
    }
    out.write(new byte[2 * BLOCK]);
  }

  static void writeFile(OutputStream out, String name, byte[] content, long timeSeconds)
      throws IOException {
    out.write(encode(name, content.length, timeSeconds));
    out.write(content);
    out.write(new byte[padding(content.length)]);
  }

  /** Encodes the header of a regular file. */
  static byte[] encode(String name, long size, long timeSeconds) {
    byte[] block = new byte[BLOCK];
    byte[] bytes = name.getBytes(StandardCharsets.US_ASCII);
    System.arraycopy(bytes, 0, block, 0, bytes.length);
    octal(block, MODE_AT, SHORT_FIELD, MODE);
    octal(block, UID_AT, SHORT_FIELD, 0);
    octal(block, GID_AT, SHORT_FIELD, 0);
    octal(block, SIZE_AT, LONG_FIELD, size);
    octal(block, TIME_AT, LONG_FIELD, timeSeconds);
    block[KIND_AT] = FILE;
    System.arraycopy(MAGIC, 0, block, MAGIC_AT, MAGIC.length);
    octal(block, CHECKSUM_AT, SHORT_FIELD - 1, checksum(block));
    block[CHECKSUM_AT + SHORT_FIELD - 1] = ' ';
    return block;
  }

  /** Number of bytes between content of that size and the next header. */
  static int padding(long size) {
    return (int) (-size & (BLOCK - 1));
  }

  static boolean isEnd(byte[] block) {
    return Arrays.equals(block, new byte[BLOCK]);
  }

  /** Decodes a header. The caller checks whether name and size are acceptable. */
  static Header decode(byte[] block) throws ArchiveCorruption {
    if (number(block, CHECKSUM_AT, SHORT_FIELD) != checksum(block)) {
      throw ArchiveCorruption.unreadable("invalid tar header");
    }
    String prefix = text(block, PREFIX_AT, PREFIX);
    String name = (prefix.isEmpty() ? "" : prefix + "/") + text(block, 0, NAME);
    if (block[KIND_AT] != FILE && block[KIND_AT] != 0) {
      throw ArchiveCorruption.unreadable("\"" + name + "\" is not a regular file");
    }
    return new Header(name, number(block, SIZE_AT, LONG_FIELD));
  }

  /** The sum of all bytes, with the checksum field counted as blanks. */
  private static int checksum(byte[] block) {
    int sum = 0;
    for (int i = 0; i < BLOCK; i++) {
      boolean inChecksum = i >= CHECKSUM_AT && i < CHECKSUM_AT + SHORT_FIELD;
      sum += inChecksum ? ' ' : block[i] & 0xff;
    }
    return sum;
  }

  private static void octal(byte[] block, int at, int length, long value) {
    String digits = Long.toOctalString(value);
    String padded = "0".repeat(length - 1 - digits.length()) + digits;
    System.arraycopy(padded.getBytes(StandardCharsets.US_ASCII), 0, block, at, length - 1);
  }

  private static long number(byte[] block, int at, int length) throws ArchiveCorruption {
    try {
      return Long.parseLong(text(block, at, length).strip(), 8);
    } catch (NumberFormatException e) {
      throw ArchiveCorruption.unreadable("invalid tar header");
    }
  }

  /**
   * The field's text, with every character replaced that a terminal could interpret as a command.
   */
  private static String text(byte[] block, int at, int length) {
    StringBuilder text = new StringBuilder();
    for (int i = at; i < at + length && block[i] != 0; i++) {
      text.append(block[i] < ' ' || block[i] > '~' ? '?' : (char) block[i]);
    }
    return text.toString();
  }
}
