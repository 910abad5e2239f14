package io.discovery.os;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Restarts the program in the same process ({@code execve(2)}), through its launcher and with its
 * original arguments. If another version was installed meanwhile, that one starts. A supervisor
 * sees the same process id.
 */
public final class SelfExec {
  private static final System.Logger LOG = System.getLogger("io.discovery.host");

  /** The main class on the command line of the JVM; the program's own arguments follow it. */
  private static final String MAIN = "io.discovery.cli.Main";

  private static final int FIRST_DESCRIPTOR = 3;
  private static final int F_SETFD = 2;
  private static final int FD_CLOEXEC = 1;

  private SelfExec() {}

  /**
   * Replaces the running program. The caller must have closed everything before. Returns only on
   * failure, which is logged.
   */
  public static void begin() {
    try {
      execute(line());
    } catch (IOException | RuntimeException e) {
      LOG.log(
          System.Logger.Level.ERROR,
          "the agent cannot restart itself (" + e.getMessage() + "); start the agent manually",
          e);
    }
  }

  private static List<String> line() throws IOException {
    List<String> now = List.of(Files.readString(Path.of("/proc/self/cmdline")).split("\0"));
    String home = System.getProperty("discovery.home");
    if (home == null) {
      return now;
    }
    List<String> line = new ArrayList<>(List.of(home + "/bin/discovery"));
    line.addAll(now.stream().dropWhile(word -> !word.endsWith(MAIN)).skip(1).toList());
    return line;
  }

  private static void execute(List<String> line) throws IOException {
    // Files that the JVM opened would stay open for ever. close_range(2) can mark them all only
    // from Linux 5.11 on.
    CFunction fcntl = new CFunction("fcntl");
    for (int each = OpenFiles.tableSize() - 1; each >= FIRST_DESCRIPTOR; each--) {
      fcntl.call(each, F_SETFD, FD_CLOEXEC);
    }
    try (Arena arena = Arena.ofConfined()) {
      CFunction execv = new CFunction("execv");
      execv.call(arena.allocateFrom(line.getFirst()).address(), CFunction.strings(arena, line));
      throw new IllegalStateException(
          "executing " + line.getFirst() + " failed with errno " + execv.errno());
    }
  }
}
