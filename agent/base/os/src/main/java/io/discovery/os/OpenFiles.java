package io.discovery.os;

import java.io.IOException;

/** Reads how many files and connections this process may have open. */
public final class OpenFiles {
  /** The usual limit, assumed where the system does not show the real one. */
  private static final int DEFAULT_LIMIT = 1024;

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
    return Integer.parseInt(ProcFiles.row("/proc/self/status", "FDSize:"));
  }

  private static int readLimit() {
    try {
      String softLimit = ProcFiles.row("/proc/self/limits", "Max open files");
      return softLimit.equals("unlimited")
          ? Integer.MAX_VALUE
          : (int) Math.min(Integer.MAX_VALUE, Long.parseLong(softLimit));
    } catch (IOException | NumberFormatException e) {
      // Some containers hide this file.
      return DEFAULT_LIMIT;
    }
  }
}
