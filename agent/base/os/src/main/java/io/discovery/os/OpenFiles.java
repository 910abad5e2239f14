package io.discovery.os;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads how many files and connections this process may have open. */
public final class OpenFiles {
  /** The usual limit, assumed where the system does not show the real one. */
  private static final int DEFAULT_LIMIT = 1024;

  /** Beginning of the row, which continues with the soft and the hard limit (proc(5)). */
  private static final String ROW = "Max open files";

  private static final String TABLE_ROW = "FDSize:";

  private static final int LIMIT = readLimit();

  private OpenFiles() {}

  /**
   * Returns a limit for connections that leaves descriptors for everything else. A server that
   * cannot open files stops.
   *
   * @param wanted the limit where enough descriptors are allowed
   * @param part the limit is at most this fraction (1/part) of all descriptors
   */
  public static int bound(int wanted, int part) {
    return Math.min(wanted, LIMIT / part);
  }

  /**
   * Returns the size of this process's table of descriptors (proc_pid_status(5)). The table never
   * shrinks, so every descriptor that has been open until now is below this number.
   */
  public static int tableSize() throws IOException {
    // The name of the process may have any bytes.
    for (String line :
        Files.readAllLines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1)) {
      if (line.startsWith(TABLE_ROW)) {
        return Integer.parseInt(line.substring(TABLE_ROW.length()).strip());
      }
    }
    throw new IOException("/proc/self/status has no row " + TABLE_ROW);
  }

  private static int readLimit() {
    try {
      for (String line : Files.readAllLines(Path.of("/proc/self/limits"))) {
        if (line.startsWith(ROW)) {
          String softLimit = line.substring(ROW.length()).strip().split(" ", 2)[0];
          return softLimit.equals("unlimited")
              ? Integer.MAX_VALUE
              : (int) Math.min(Integer.MAX_VALUE, Long.parseLong(softLimit));
        }
      }
    } catch (IOException | NumberFormatException e) {
      // Some containers hide this file.
    }
    return DEFAULT_LIMIT;
  }
}
