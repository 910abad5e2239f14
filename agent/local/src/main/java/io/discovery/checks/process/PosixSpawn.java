package io.discovery.checks.process;

import io.discovery.os.CFunction;
import io.discovery.os.OpenFiles;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Starts programs with posix_spawn(3). The JDK would either copy the page tables of this process
 * for each program, which stops all threads for a moment, or run a helper program first. In both
 * cases the program would not get its own session.
 *
 * <p>A program starts with an empty standard input, one descriptor for output and errors, no other
 * descriptors, and no signal ignored or blocked. Used by one thread at a time.
 *
 * <p>The JDK opens most descriptors without close-on-exec, so the child closes all but three. From
 * version 2.34 on, glibc has one action for that, which also works without close_range(2). An older
 * one gets an action for each number. A list of the open descriptors would not do, because other
 * threads open more at any time.
 */
final class PosixSpawn {
  // From spawn.h of glibc, like the sizes below, which leave room for future fields.
  private static final int SETSIGDEF = 0x04;
  private static final int SETSIGMASK = 0x08;
  private static final int SETSID = 0x80;
  private static final int ATTRIBUTES_BYTES = 512;
  private static final int ACTIONS_BYTES = 256;
  private static final int SIGNALS_BYTES = 128;

  private static final int O_RDONLY = 0;
  private static final int FIRST_TO_CLOSE = 3;
  private static final int SIGKILL = 9;

  private static final int ENOENT = 2;
  private static final int EBADF = 9;
  private static final int EACCES = 13;

  /** The file is not a program, but may be a script without a first line that names its shell. */
  private static final int ENOEXEC = 8;

  private final CFunction spawn = new CFunction("posix_spawn");
  private final CFunction beginActions = new CFunction("posix_spawn_file_actions_init");
  private final CFunction endActions = new CFunction("posix_spawn_file_actions_destroy");
  private final CFunction open = new CFunction("posix_spawn_file_actions_addopen");
  private final CFunction duplicate = new CFunction("posix_spawn_file_actions_adddup2");
  private final CFunction close = new CFunction("posix_spawn_file_actions_addclose");
  private final @Nullable CFunction closeFrom;
  private final DescriptorTable table;

  // Instances are kept until the process ends.
  private final long attributes = attributes();
  private final long actions = Arena.global().allocate(ACTIONS_BYTES, Long.BYTES).address();
  private final long nothing = Arena.global().allocateFrom("/dev/null").address();
  private final MemorySegment pid = Arena.global().allocate(Integer.BYTES, Integer.BYTES);

  /** The source of {@link OpenFiles#tableSize}. */
  interface DescriptorTable {
    int size() throws IOException;
  }

  /** Uses what the C library of this host offers. */
  PosixSpawn() {
    this(CFunction.find("posix_spawn_file_actions_addclosefrom_np"), OpenFiles::tableSize);
  }

  PosixSpawn(@Nullable CFunction closeFrom, DescriptorTable table) {
    this.closeFrom = closeFrom;
    this.table = table;
  }

  private static long attributes() {
    long made = Arena.global().allocate(ATTRIBUTES_BYTES, Long.BYTES).address();
    long signals = Arena.global().allocate(SIGNALS_BYTES, Long.BYTES).address();
    new CFunction("posix_spawnattr_init").call(made);
    CFunction setFlags = new CFunction("posix_spawnattr_setflags");
    if (setFlags.call(made, SETSID | SETSIGMASK | SETSIGDEF) != 0) {
      // Without its own session, a program could not be killed at its timeout.
      throw new UnsupportedOperationException(
          "the C library has no POSIX_SPAWN_SETSID; use a machine with glibc 2.28 or newer");
    }
    new CFunction("posix_spawnattr_setsigmask").call(made, signals);
    new CFunction("sigfillset").call(signals);
    new CFunction("posix_spawnattr_setsigdefault").call(made, signals);
    return made;
  }

  /**
   * Starts a program. Its pid is also its session and its process group.
   *
   * @param file path of the program
   * @param arguments the program's name and its arguments
   * @param output file descriptor to which the program writes output and errors
   */
  long start(String file, List<String> arguments, Map<String, String> environment, int output)
      throws IOException {
    int error = spawn(file, arguments, environment, output);
    if (error == ENOEXEC) {
      List<String> byShell = new ArrayList<>(arguments);
      byShell.set(0, file);
      byShell.addFirst("sh");
      error = spawn("/bin/sh", byShell, environment, output);
    }
    if (error != 0) {
      throw new IOException("fork/exec " + file + ": " + reason(error));
    }
    return CFunction.fields(pid).getInt(0);
  }

  private static String reason(int error) {
    return switch (error) {
      case ENOENT -> "no such file or directory; check the interpreter in the script's first line";
      case EACCES -> "permission denied";
      default -> "errno " + error;
    };
  }

  /** Returns 0, or the number of the error. */
  private int spawn(
      String file, List<String> arguments, Map<String, String> environment, int output)
      throws IOException {
    if (closeFrom != null) {
      return spawn(file, arguments, environment, output, Integer.MAX_VALUE);
    }
    // Each repetition needs a table of four times the size, so there can only be a few.
    while (true) {
      // The table grows by doubling, which it may do once until the child has its copy.
      int closedBelow = 2 * table.size();
      int error = spawn(file, arguments, environment, output, closedBelow);
      if (error != 0 || hasClosedAll(closedBelow)) {
        return error;
      }
    }
  }

  /** Kills the new program unless it is certain that it has no descriptor of this process. */
  private boolean hasClosedAll(int closedBelow) throws IOException {
    boolean certain = false;
    try {
      certain = table.size() <= closedBelow;
      return certain;
    } finally {
      if (!certain) {
        // The runner collects it like an orphan.
        new CFunction("kill").call(-CFunction.fields(pid).getInt(0), SIGKILL);
      }
    }
  }

  private int spawn(
      String file,
      List<String> arguments,
      Map<String, String> environment,
      int output,
      int closedBelow)
      throws IOException {
    List<String> variables =
        environment.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList();
    beginActions.call(actions);
    try (Arena arena = Arena.ofConfined()) {
      require(open.call(actions, 0, nothing, O_RDONLY, 0));
      require(duplicate.call(actions, output, 1));
      require(duplicate.call(actions, output, 2));
      require(closeFrom != null ? closeFrom.call(actions, FIRST_TO_CLOSE) : closeEach(closedBelow));
      return spawn.call(
          pid.address(),
          arena.allocateFrom(file).address(),
          actions,
          attributes,
          CFunction.strings(arena, arguments),
          CFunction.strings(arena, variables));
    } finally {
      endActions.call(actions);
    }
  }

  /** The child ignores a number that is not open. */
  private int closeEach(int below) {
    int error = 0;
    for (int each = FIRST_TO_CLOSE; each < below && error == 0; each++) {
      error = close.call(actions, each);
    }
    // EBADF: the numbers have reached RLIMIT_NOFILE, which no descriptor does.
    return error == EBADF ? 0 : error;
  }

  private static void require(int error) throws IOException {
    if (error != 0) {
      throw new IOException(
          "cannot start the program: setting up its file descriptors failed with errno " + error);
    }
  }
}
