package io.discovery.local;

import io.discovery.os.PrivateFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A file to which lines are appended, and which is rewritten from time to time without obsolete
 * lines. Only the agent's user may read it, because it contains headers, bodies and arguments of
 * checks. Lines are durable when a method returns. If a method fails, the file may end with a
 * partial line; the next write then replaces the whole file. All methods block; one thread at a
 * time.
 */
final class Journal {
  private static final long UNKNOWN = -1;

  private final Path file;

  /** Length of the file after the last write. */
  private long expectedLength = UNKNOWN;

  /**
   * A line of the file.
   *
   * @param number from 1 on
   * @param ended whether a newline follows; if not, the write may have been interrupted
   */
  record Line(int number, byte[] text, boolean ended) {}

  Journal(Path file) {
    this.file = file;
  }

  Path file() {
    return file;
  }

  /** All lines that are not empty; none if there is no file. */
  List<Line> read() throws IOException {
    List<Line> lines = new ArrayList<>();
    if (!Files.exists(file)) {
      return lines;
    }
    byte[] all = Files.readAllBytes(file);
    int number = 0;
    for (int from = 0; from < all.length; ) {
      int end = from;
      while (end < all.length && all[end] != '\n') {
        end++;
      }
      number++;
      if (end > from) {
        lines.add(new Line(number, Arrays.copyOfRange(all, from, end), end < all.length));
      }
      from = end + 1;
    }
    return lines;
  }

  /**
   * Whether lines can be appended: no other program has changed the file, and no write has failed.
   */
  boolean isUnchanged() throws IOException {
    return expectedLength != UNKNOWN && Files.exists(file) && Files.size(file) == expectedLength;
  }

  /** Appends lines. */
  void add(List<byte[]> lines) throws IOException {
    byte[] text = text(lines);
    long before = expectedLength;
    expectedLength = UNKNOWN;
    PrivateFile.append(file, text);
    expectedLength = before + text.length;
  }

  /** Replaces all lines. */
  void replace(List<byte[]> lines) throws IOException {
    byte[] text = text(lines);
    expectedLength = UNKNOWN;
    PrivateFile.replace(file, text);
    expectedLength = text.length;
  }

  private static byte[] text(List<byte[]> lines) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    for (byte[] line : lines) {
      text.writeBytes(line);
      text.write('\n');
    }
    return text.toByteArray();
  }
}
