package io.discovery.checks.process;

import io.discovery.os.CFunction;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Starts programs with posix_spawn(3). The JDK would either copy the page tables of this process
 * for each program, which stops all threads for a moment, or run a helper program first. In both
 * cases the program would not get its own session.
 *
 * <p>A program starts with an empty standard input, one descriptor for output and errors, no other
 * descriptors, and no signal ignored or blocked. Used by one thread.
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

  private static final int ENOENT = 2;
  private static final int EACCES = 13;

  /** The file is not a program, but may be a script without a first line that names its shell. */
  private static final int ENOEXEC = 8;

  private final CFunction spawn = new CFunction("posix_spawn");
  private final CFunction beginActions = new CFunction("posix_spawn_file_actions_init");
  private final CFunction endActions = new CFunction("posix_spawn_file_actions_destroy");
  private final CFunction open = new CFunction("posix_spawn_file_actions_addopen");
  private final CFunction duplicate = new CFunction("posix_spawn_file_actions_adddup2");
  private final CFunction closeFrom = new CFunction("posix_spawn_file_actions_addclosefrom_np");

  // A process has one instance of this class.
  private final long attributes = attributes();
  private final long actions = Arena.global().allocate(ACTIONS_BYTES, Long.BYTES).address();
  private final long nothing = Arena.global().allocateFrom("/dev/null").address();
  private final MemorySegment pid = Arena.global().allocate(Integer.BYTES, Integer.BYTES);

  private static long attributes() {
    long made = Arena.global().allocate(ATTRIBUTES_BYTES, Long.BYTES).address();
    long signals = Arena.global().allocate(SIGNALS_BYTES, Long.BYTES).address();
    new CFunction("posix_spawnattr_init").call(made);
    new CFunction("posix_spawnattr_setflags").call(made, SETSID | SETSIGMASK | SETSIGDEF);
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
      case ENOENT -> "no such file or directory; check the interpreter in its first line";
      case EACCES -> "permission denied";
      default -> "errno " + error;
    };
  }

  private int spawn(
      String file, List<String> arguments, Map<String, String> environment, int output) {
    List<String> variables =
        environment.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList();
    beginActions.call(actions);
    try (Arena arena = Arena.ofConfined()) {
      open.call(actions, 0, nothing, O_RDONLY, 0);
      duplicate.call(actions, output, 1);
      duplicate.call(actions, output, 2);
      closeFrom.call(actions, FIRST_TO_CLOSE);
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
}
