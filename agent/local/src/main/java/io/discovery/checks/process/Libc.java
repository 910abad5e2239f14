package io.discovery.checks.process;

import io.discovery.os.CFunction;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/**
 * Functions of Linux's C library that Java does not offer (manual pages kill(2), getsid(2),
 * getpgid(2), prctl(2), waitid(2), pipe(2), fcntl(2), read(2)). None of them blocks as used here.
 * Used by one thread: the calls share their buffers.
 */
final class Libc {
  /** Most bytes that one {@link #read} returns. */
  static final int READ_BYTES = 8192;

  private static final int SIGKILL = 9;
  private static final int ESRCH = 3;
  private static final int ECHILD = 10;
  private static final int O_NONBLOCK = 0x800;
  private static final int O_CLOEXEC = 0x80000;
  private static final int F_SETFL = 4;
  private static final int PR_SET_CHILD_SUBREAPER = 36;
  private static final int P_ALL = 0;
  private static final int WNOHANG = 1;
  private static final int WEXITED = 4;
  private static final int WNOWAIT = 0x01000000;

  /** The lowest bits of waitpid(2)'s status are the signal that ended the process, if any. */
  private static final int SIGNAL_BITS = 0x7f;

  private static final int CODE_SHIFT = 8;
  private static final int CODE_BITS = 0xff;

  /** Offset of the pid in siginfo_t on 64-bit Linux. */
  private static final int SIGINFO_PID = 16;

  private final CFunction kill = new CFunction("kill");
  private final CFunction getsid = new CFunction("getsid");
  private final CFunction getpgid = new CFunction("getpgid");
  private final CFunction waitid = new CFunction("waitid");
  private final CFunction waitpid = new CFunction("waitpid");
  private final CFunction pipe2 = new CFunction("pipe2");
  private final CFunction fcntl = new CFunction("fcntl");
  private final CFunction read = new CFunction("read");
  private final CFunction close = new CFunction("close");
  private final CFunction prctl = new CFunction("prctl");

  /** Receives the results of all calls. A process has one instance of this class. */
  private final MemorySegment buffer = Arena.global().allocate(READ_BYTES, Long.BYTES);

  private final ByteBuffer result = CFunction.fields(buffer);

  /** Both ends of a pipe, as file descriptors. Programs inherit neither. */
  record Pipe(int readEnd, int writeEnd) {}

  /** Makes orphans below this process its children, instead of those of process 1. */
  void adoptOrphans() {
    prctl.call(PR_SET_CHILD_SUBREAPER, 1);
  }

  /** Kills a process group. Returns false if there is no such group (any more). */
  boolean killGroup(long group) {
    return signal(group, SIGKILL);
  }

  /** Whether any process is left in the group, including zombies. */
  boolean groupExists(long group) {
    return signal(group, 0);
  }

  private boolean signal(long group, int signal) {
    return kill.call(-group, signal) == 0 || kill.errno() != ESRCH;
  }

  /** The session of a process; negative if there is no such process (any more). */
  long session(long pid) {
    return getsid.call(pid);
  }

  /** The group of a process; negative if there is no such process (any more). */
  long group(long pid) {
    return getpgid.call(pid);
  }

  /**
   * A child that has ended and has not been collected yet: 0 if there is none now, empty if there
   * are no children at all.
   */
  OptionalLong endedChild() {
    result.putInt(SIGINFO_PID, 0);
    if (waitid.call(P_ALL, 0, buffer.address(), WEXITED | WNOHANG | WNOWAIT) != 0) {
      return waitid.errno() == ECHILD ? OptionalLong.empty() : OptionalLong.of(0);
    }
    return OptionalLong.of(result.getInt(SIGINFO_PID));
  }

  /**
   * Collects a child that has ended. Returns its exit code, or 128 plus the signal that ended it.
   */
  int collect(long pid) {
    waitpid.call(pid, buffer.address(), WNOHANG);
    int status = result.getInt(0);
    int signal = status & SIGNAL_BITS;
    return signal == 0 ? status >> CODE_SHIFT & CODE_BITS : signal + SIGNAL_BITS + 1;
  }

  /** Creates a pipe. Reading does not block; writing does, as programs expect. */
  Pipe pipe() throws IOException {
    if (pipe2.call(buffer.address(), O_CLOEXEC) != 0) {
      throw new IOException(
          "cannot create a pipe for the program's output: the operating system returned errno "
              + pipe2.errno());
    }
    Pipe pipe = new Pipe(result.getInt(0), result.getInt(Integer.BYTES));
    fcntl.call(pipe.readEnd(), F_SETFL, O_NONBLOCK);
    return pipe;
  }

  /** Reads available bytes. Returns their number, 0 at the end, negative if there are none now. */
  int read(int descriptor, byte[] into) {
    int got = (int) read.callLong(descriptor, buffer.address(), READ_BYTES);
    if (got > 0) {
      result.get(0, into, 0, got);
    }
    return got;
  }

  void close(int descriptor) {
    close.call(descriptor);
  }
}
