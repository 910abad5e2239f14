package io.discovery.agent.checks;

import io.discovery.agent.host.CLibrary;
import java.io.IOException;
import java.lang.foreign.AddressLayout;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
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

  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
  private static final AddressLayout POINTER = ValueLayout.ADDRESS;

  private final MethodHandle spawn =
      CLibrary.function(
          "posix_spawn",
          FunctionDescriptor.of(INT, POINTER, POINTER, POINTER, POINTER, POINTER, POINTER));
  private final MethodHandle beginActions = unary("posix_spawn_file_actions_init");
  private final MethodHandle endActions = unary("posix_spawn_file_actions_destroy");
  private final MethodHandle open =
      CLibrary.function(
          "posix_spawn_file_actions_addopen",
          FunctionDescriptor.of(INT, POINTER, INT, POINTER, INT, INT));
  private final MethodHandle duplicate =
      CLibrary.function(
          "posix_spawn_file_actions_adddup2", FunctionDescriptor.of(INT, POINTER, INT, INT));
  private final MethodHandle closeFrom =
      CLibrary.function(
          "posix_spawn_file_actions_addclosefrom_np", FunctionDescriptor.of(INT, POINTER, INT));
  private final MemorySegment state;
  private final MemorySegment attributes;
  private final MemorySegment actions;
  private final MemorySegment nothing;
  private final MemorySegment pid;

  PosixSpawn() {
    Arena arena = Arena.ofAuto();
    state = arena.allocate(CLibrary.STATE);
    actions = arena.allocate(ACTIONS_BYTES, 8);
    pid = arena.allocate(INT);
    nothing = arena.allocateFrom("/dev/null");
    attributes = attributes(arena);
  }

  private static MethodHandle unary(String name) {
    return CLibrary.function(name, FunctionDescriptor.of(INT, POINTER));
  }

  private MemorySegment attributes(Arena arena) {
    MemorySegment made = arena.allocate(ATTRIBUTES_BYTES, 8);
    MemorySegment signals = arena.allocate(SIGNALS_BYTES, 8);
    FunctionDescriptor set = FunctionDescriptor.of(INT, POINTER, POINTER);
    FunctionDescriptor flags = FunctionDescriptor.of(INT, POINTER, ValueLayout.JAVA_SHORT);
    try {
      int _ = (int) unary("posix_spawnattr_init").invokeExact(state, made);
      int _ =
          (int)
              CLibrary.function("posix_spawnattr_setflags", flags)
                  .invokeExact(state, made, (short) (SETSID | SETSIGMASK | SETSIGDEF));
      int _ =
          (int)
              CLibrary.function("posix_spawnattr_setsigmask", set)
                  .invokeExact(state, made, signals);
      int _ = (int) unary("sigfillset").invokeExact(state, signals);
      int _ =
          (int)
              CLibrary.function("posix_spawnattr_setsigdefault", set)
                  .invokeExact(state, made, signals);
    } catch (Throwable e) {
      throw CLibrary.unexpected(e);
    }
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
    return pid.get(INT, 0);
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
    try (Arena arena = Arena.ofConfined()) {
      int _ = (int) beginActions.invokeExact(state, actions);
      try {
        int _ = (int) open.invokeExact(state, actions, 0, nothing, O_RDONLY, 0);
        int _ = (int) duplicate.invokeExact(state, actions, output, 1);
        int _ = (int) duplicate.invokeExact(state, actions, output, 2);
        int _ = (int) closeFrom.invokeExact(state, actions, FIRST_TO_CLOSE);
        return (int)
            spawn.invokeExact(
                state,
                pid,
                arena.allocateFrom(file),
                actions,
                attributes,
                strings(arena, arguments),
                strings(arena, variables));
      } finally {
        int _ = (int) endActions.invokeExact(state, actions);
      }
    } catch (Throwable e) {
      throw CLibrary.unexpected(e);
    }
  }

  /** An array of C strings with a null pointer at its end. */
  private static MemorySegment strings(Arena arena, List<String> texts) {
    MemorySegment array = arena.allocate(POINTER, texts.size() + 1L);
    for (int i = 0; i < texts.size(); i++) {
      array.setAtIndex(POINTER, i, arena.allocateFrom(texts.get(i)));
    }
    return array;
  }
}
