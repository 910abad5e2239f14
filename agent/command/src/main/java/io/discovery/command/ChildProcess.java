package io.discovery.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.discovery.document.secret.CommandLine;
import io.discovery.os.CFunction;
import io.discovery.os.OpenFiles;
import io.discovery.runtime.Threads;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A program that a verb runs. It gets the caller's environment and arguments byte for byte, which
 * needs posix_spawn(3): the JDK passes only text. It shares the verb's output and process group,
 * and so its terminal. When a signal ends the verb, the program is {@linkplain #stop stopped}
 * first. Any thread.
 */
public final class ChildProcess {
  /** Time between SIGTERM and SIGKILL, as in Consul's {@code lock}. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /** More than glibc's attributes, file actions and signal sets have. */
  private static final int STRUCTURE_BYTES = 512;

  private static final int SETSIGMASK = 0x08;
  private static final int O_RDWR = 2;
  private static final int FIRST_TO_CLOSE = 3;
  private static final int ENOENT = 2;
  private static final int EINTR = 4;
  private static final int ENOEXEC = 8;
  private static final int EACCES = 13;

  /** In place of a descriptor: the verb's own stream, and {@code /dev/null}. */
  private static final int INHERIT = -1;

  private static final int NOTHING = -2;

  private static final Set<ChildProcess> RUNNING = ConcurrentHashMap.newKeySet();
  private static volatile boolean exiting;

  static {
    try {
      Threads.atExit(ChildProcess::stopAll);
    } catch (IllegalStateException e) {
      exiting = true;
    }
  }

  private final List<ProcessHandle> handle;
  private final CountDownLatch ended = new CountDownLatch(1);
  private final int pid;
  private volatile int status;
  private @Nullable OrphanGuard guard;

  /**
   * A program with its arguments.
   *
   * @param shell whether the words are joined to a command of {@code /bin/sh}
   */
  public record Line(List<String> words, boolean shell) {
    public Line(List<String> words) {
      this(words, false);
    }

    private List<String> bytes() throws IOException {
      List<String> original = Invocation.arguments(words);
      return shell ? List.of("/bin/sh", "-c", String.join(" ", original)) : original;
    }
  }

  private ChildProcess(int pid) {
    this.pid = pid;
    handle = ProcessHandle.of(pid).stream().toList();
  }

  /**
   * Starts a program that does not outlive this process.
   *
   * @param added variables in ASCII
   * @param input whether it reads the verb's standard input, or an empty one
   */
  public static ChildProcess start(Line command, Map<String, String> added, boolean input)
      throws IOException {
    OrphanGuard guard = new OrphanGuard(GRACE.toSeconds());
    ChildProcess child = spawn(command.bytes(), added, input ? INHERIT : NOTHING, INHERIT, INHERIT);
    child.guardBy(guard);
    return child;
  }

  private void guardBy(OrphanGuard guard) throws IOException {
    synchronized (ended) {
      if (isAlive()) {
        this.guard = guard;
        guard.watch(pid);
      }
    }
  }

  /** Runs a program with that standard input, and returns its exit status. */
  public static int run(Line command, Map<String, String> added, String input)
      throws IOException, InterruptedException {
    ChildProcess child;
    OutputStream in;
    try (Pipe pipe = Pipe.open()) {
      child = spawn(command.bytes(), added, pipe.readEnd(), INHERIT, INHERIT);
      in = new FileOutputStream("/proc/self/fd/" + pipe.writeEnd());
    }
    try (in) {
      in.write(input.getBytes(UTF_8));
    } catch (IOException e) {
      // The program need not read its input.
    }
    return child.await();
  }

  /** Runs a program and returns its standard output, whatever its status. */
  public static String output(Line command) throws IOException {
    InputStream out;
    try (Pipe pipe = Pipe.open()) {
      var _ = spawn(command.bytes(), Map.of(), NOTHING, pipe.writeEnd(), NOTHING);
      out = new FileInputStream("/proc/self/fd/" + pipe.readEnd());
    }
    try (out) {
      return new String(out.readAllBytes(), UTF_8);
    }
  }

  private record Pipe(int readEnd, int writeEnd) implements AutoCloseable {
    static Pipe open() throws IOException {
      try (Arena arena = Arena.ofConfined()) {
        MemorySegment ends = arena.allocate(2L * Integer.BYTES, Integer.BYTES);
        CFunction pipe = new CFunction("pipe");
        if (pipe.call(ends.address()) != 0) {
          throw new IOException("Cannot create a pipe: errno " + pipe.errno());
        }
        return new Pipe(
            CFunction.fields(ends).getInt(0), CFunction.fields(ends).getInt(Integer.BYTES));
      }
    }

    @Override
    public void close() {
      CFunction close = new CFunction("close");
      close.call(readEnd);
      close.call(writeEnd);
    }
  }

  private static synchronized ChildProcess spawn(
      List<String> words, Map<String, String> added, int... streams) throws IOException {
    if (exiting) {
      throw new IOException("The command is ending");
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment pid = arena.allocate(Integer.BYTES, Integer.BYTES);
      long environment = CFunction.strings(arena, Invocation.environment(added), ISO_8859_1);
      int error = spawn(arena, pid, words, environment, streams);
      if (error == ENOEXEC) {
        // A script whose first line names no interpreter.
        List<String> byShell = new ArrayList<>(List.of("/bin/sh", "-c", "exec \"$0\" \"$@\""));
        byShell.addAll(words);
        error = spawn(arena, pid, byShell, environment, streams);
      }
      if (error != 0) {
        String name = new String(words.getFirst().getBytes(ISO_8859_1), UTF_8);
        throw new IOException(
            "Cannot run program \"%s\": %s".formatted(CommandLine.of(name).program(), why(error)));
      }
      int id = CFunction.fields(pid).getInt(0);
      ChildProcess child = new ChildProcess(id);
      RUNNING.add(child);
      Threads.start("child", child::collect);
      return child;
    }
  }

  /** Returns 0, or the number of the error. */
  private static int spawn(
      Arena arena, MemorySegment pid, List<String> words, long environment, int[] streams)
      throws IOException {
    int descriptors = OpenFiles.tableSize();
    // The runtime blocks SIGQUIT in its threads.
    long attributes = arena.allocate(STRUCTURE_BYTES, Long.BYTES).address();
    new CFunction("posix_spawnattr_init").call(attributes);
    new CFunction("posix_spawnattr_setflags").call(attributes, SETSIGMASK);
    new CFunction("posix_spawnattr_setsigmask")
        .call(attributes, arena.allocate(STRUCTURE_BYTES, Long.BYTES).address());
    long actions = arena.allocate(STRUCTURE_BYTES, Long.BYTES).address();
    new CFunction("posix_spawn_file_actions_init").call(actions);
    for (int each = 0; each < streams.length; each++) {
      if (streams[each] == NOTHING) {
        new CFunction("posix_spawn_file_actions_addopen")
            .call(actions, each, arena.allocateFrom("/dev/null").address(), O_RDWR, 0);
      } else if (streams[each] != INHERIT) {
        new CFunction("posix_spawn_file_actions_adddup2").call(actions, streams[each], each);
      }
    }
    // The JDK opens its sockets without close-on-exec.
    CFunction close = new CFunction("posix_spawn_file_actions_addclose");
    for (int each = FIRST_TO_CLOSE; each < descriptors; each++) {
      close.call(actions, each);
    }
    long file = arena.allocateFrom(words.getFirst(), ISO_8859_1).address();
    long arguments = CFunction.strings(arena, words, ISO_8859_1);
    int error =
        new CFunction("posix_spawnp")
            .call(pid.address(), file, actions, attributes, arguments, environment);
    new CFunction("posix_spawn_file_actions_destroy").call(actions);
    return error;
  }

  private static String why(int error) {
    return switch (error) {
      case ENOENT -> "No such file or directory";
      case EACCES -> "Permission denied";
      default -> "errno " + error;
    };
  }

  private void collect() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment result = arena.allocate(Integer.BYTES, Integer.BYTES);
      CFunction waitpid = new CFunction("waitpid");
      int got;
      do {
        got = waitpid.call(pid, result.address(), 0);
      } while (got < 0 && waitpid.errno() == EINTR);
      int bits = CFunction.fields(result).getInt(0);
      int signal = bits & 0x7f;
      // An unknown status is no success.
      status = got < 0 ? 255 : signal == 0 ? (bits >> 8) & 0xff : 128 + signal;
    }
    RUNNING.remove(this);
    synchronized (ended) {
      if (guard != null) {
        guard.dismiss();
      }
      ended.countDown();
    }
  }

  /** Waits for the end. Returns the exit code, or 128 plus the signal that ended the program. */
  public int await() throws InterruptedException {
    ended.await();
    // The verb must not report a failure that its own end has caused.
    while (exiting) {
      LockSupport.park();
    }
    return status;
  }

  /** Returns whether the program has ended within that time. */
  public boolean endsWithin(Duration longest) throws InterruptedException {
    return ended.await(longest.toNanos(), TimeUnit.NANOSECONDS);
  }

  public boolean isAlive() {
    return ended.getCount() > 0;
  }

  /**
   * Sends SIGTERM to the program and its descendants, and SIGKILL to those that remain after {@link
   * #GRACE}. A second caller waits for the first.
   */
  public synchronized void stop() {
    List<ProcessHandle> all = withDescendants(handle);
    all.forEach(ProcessHandle::destroy);
    if (!new Deadline(GRACE, POLL_INTERVAL)
        .until(() -> all.stream().noneMatch(ChildProcess::runs))) {
      withDescendants(all).forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** For the JDK, a process is alive until its parent has collected it. */
  private static boolean runs(ProcessHandle process) {
    try (InputStream in = new FileInputStream("/proc/" + process.pid() + "/stat")) {
      String stat = new String(in.readAllBytes(), ISO_8859_1);
      return process.isAlive() && !stat.startsWith(") Z", stat.lastIndexOf(')'));
    } catch (IOException e) {
      return process.isAlive();
    }
  }

  private static List<ProcessHandle> withDescendants(List<ProcessHandle> processes) {
    return processes.stream()
        .filter(ProcessHandle::isAlive)
        .flatMap(each -> Stream.concat(Stream.of(each), each.descendants()))
        .toList();
  }

  private static synchronized void stopAll() {
    exiting = true;
    RUNNING.forEach(ChildProcess::stop);
  }
}
