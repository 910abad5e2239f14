package io.discovery.tls;

import io.discovery.os.CFunction;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A private key that the agent's process can read and the programs of its checks and watches
 * cannot, although they run as the same user.
 *
 * <p>Only root can open the file. The service manager opens it as the agent's standard input, which
 * no program inherits, and names it in {@link #VARIABLE}. A renewed key is written into the same
 * file. systemd's credentials would not do: every process of a unit can read them.
 *
 * <p>A process may trace another one of its user and read its memory and descriptors, unless that
 * one is not dumpable or has a capability that it lacks itself (ptrace(2), "Ptrace access mode
 * checking"). Every {@code execve} makes a process dumpable again, so the unit gives the agent a
 * capability, which protects it until {@link #guardProcess} has run. The launcher turns off the
 * means by which the Java runtime would hand out its memory.
 */
public final class ProtectedKey {
  /** The environment variable with the path of the file that is open as standard input. */
  static final String VARIABLE = "DISCOVERY_PROTECTED_KEY";

  private static final Path STANDARD_INPUT = Path.of("/proc/self/fd/0");

  /** Maximum size of the file, bytes. An RSA key of 16384 bits has 13 KB in PEM. */
  private static final int MAX_BYTES = 64 << 10;

  // From linux/prctl.h and linux/capability.h.
  private static final int PR_SET_DUMPABLE = 4;
  private static final int PR_CAP_AMBIENT = 47;
  private static final int PR_CAP_AMBIENT_LOWER = 3;
  private static final int CAP_NET_BIND_SERVICE = 10;

  private ProtectedKey() {}

  private static @Nullable String file() {
    String file = System.getenv(VARIABLE);
    return file == null || file.isEmpty() ? null : file;
  }

  /**
   * Closes this process to others of its user, if it has such a key. Must be called before the key
   * is read, and before the threads exist that start programs: a thread has the capabilities of its
   * creator.
   */
  public static void guardProcess() throws IOException {
    if (file() == null) {
      return;
    }
    CFunction prctl = new CFunction("prctl");
    if (prctl.call(PR_SET_DUMPABLE, 0) != 0
        || prctl.call(PR_CAP_AMBIENT, PR_CAP_AMBIENT_LOWER, CAP_NET_BIND_SERVICE) != 0) {
      throw new IOException(
          ("cannot protect the private key %s from other processes: the system call prctl failed"
                  + " with errno %d; allow prctl in the systemd unit")
              .formatted(file(), prctl.errno()));
    }
  }

  /** Returns whether this process has such a key. */
  public static boolean isUsed() {
    return file() != null;
  }

  /** Returns whether a {@code key_file} is this key. */
  static boolean is(String keyFile) {
    String file = file();
    return file != null && Path.of(file).equals(Path.of(keyFile).toAbsolutePath().normalize());
  }

  /** Returns the present content of the file. Blocks. */
  static byte[] read(String keyFile) throws IOException {
    if (!Files.isSameFile(STANDARD_INPUT, Path.of(keyFile))) {
      throw new IOException(
          ("key_file %s is not the file that the agent was started with;"
                  + " restart the agent's systemd unit")
              .formatted(keyFile));
    }
    // Not a FileChannel, which closes the descriptor when its thread is interrupted.
    CFunction pread = new CFunction("pread");
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment buffer = arena.allocate(MAX_BYTES + 1);
      long length = pread.callLong(0, buffer.address(), buffer.byteSize(), 0);
      if (length < 0) {
        throw new IOException("key_file " + keyFile + " cannot be read: errno " + pread.errno());
      }
      if (length > MAX_BYTES) {
        throw new IOException("key_file " + keyFile + " has more than " + MAX_BYTES + " bytes");
      }
      byte[] content = new byte[(int) length];
      CFunction.fields(buffer).get(content);
      return content;
    }
  }
}
