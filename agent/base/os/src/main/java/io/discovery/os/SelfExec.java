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
  private static final String MAIN = "discovery/io.discovery.cli.Main";

  private static final int FIRST_DESCRIPTOR = 3;
  private static final int CLOSE_RANGE_CLOEXEC = 4;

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
          System.Logger.Level.ERROR, "agent not restarted: " + e.getMessage() + "; start it", e);
    }
  }

  private static List<String> line() throws IOException {
    List<String> now = List.of(Files.readString(Path.of("/proc/self/cmdline")).split("\0"));
    String home = System.getProperty("discovery.home");
    if (home == null) {
      return now;
    }
    List<String> line = new ArrayList<>(List.of(home + "/bin/discovery"));
    line.addAll(now.subList(now.indexOf(MAIN) + 1, now.size()));
    return line;
  }

  private static void execute(List<String> line) {
    try (Arena arena = Arena.ofConfined()) {
      // Files that the JVM opened; they would stay open for ever.
      new CFunction("close_range").call(FIRST_DESCRIPTOR, Integer.MAX_VALUE, CLOSE_RANGE_CLOEXEC);
      CFunction execv = new CFunction("execv");
      execv.call(arena.allocateFrom(line.getFirst()).address(), CFunction.strings(arena, line));
      throw new IllegalStateException(line.getFirst() + ": errno " + execv.errno());
    }
  }
}
