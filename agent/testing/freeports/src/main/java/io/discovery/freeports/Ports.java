package io.discovery.freeports;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds free ports for processes whose port must be configured before they listen. */
public final class Ports {
  private static final int LOWEST = 10_000;

  /**
   * From this port on the kernel assigns ephemeral ports. It could assign such a port to another
   * program before the agent listens, or while the agent restarts.
   */
  private static final int FIRST_EPHEMERAL = 32_768;

  /**
   * A port is reserved by a lock on the byte at that position, until this process ends. Its user
   * may not have opened it yet, and the tests of several modules run at the same time.
   */
  private static final FileChannel RESERVATIONS = openReservations();

  /** The locks of this process, by port. */
  private static final Map<Integer, FileLock> RESERVED = new HashMap<>();

  /** Ports that are reserved together, because the socket tables take 50 ms to read. */
  private static final int BATCH = 32;

  /** Reserved ports that have not been returned yet. */
  private static final Queue<Integer> UNUSED = new ArrayDeque<>();

  /** The start of a row in /proc/net/tcp, such as {@code 0: 0100007F:2134}. */
  private static final Pattern LOCAL_PORT = Pattern.compile("\\d+: [0-9A-F]+:([0-9A-F]{4}) ");

  private Ports() {}

  /** Returns a port that is free for TCP and UDP at every address and was not returned before. */
  public static synchronized int free() {
    while (UNUSED.isEmpty()) {
      while (UNUSED.size() < BATCH) {
        int port = ThreadLocalRandom.current().nextInt(LOWEST, FIRST_EPHEMERAL);
        if (reserve(port)) {
          UNUSED.add(port);
        }
      }
      UNUSED.removeAll(usedPorts());
    }
    return UNUSED.remove();
  }

  private static boolean reserve(int port) {
    if (RESERVED.containsKey(port)) {
      return false;
    }
    try {
      FileLock lock = RESERVATIONS.tryLock(port, 1, /* shared= */ false);
      if (lock != null) {
        RESERVED.put(port, lock);
      }
      return lock != null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static FileChannel openReservations() {
    String name = "discovery-ports-" + System.getProperty("user.name") + ".lock";
    Path file = Path.of(System.getProperty("java.io.tmpdir"), name);
    try {
      return FileChannel.open(
          file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open " + file, e);
    }
  }

  /**
   * Reads the kernel's socket tables. A trial bind would not do: a process that another thread
   * starts at that moment inherits the socket, and keeps the port for some milliseconds.
   */
  private static Set<Integer> usedPorts() {
    Set<Integer> used = new HashSet<>();
    for (String table : List.of("tcp", "tcp6", "udp", "udp6")) {
      try {
        Matcher socket = LOCAL_PORT.matcher(Files.readString(Path.of("/proc/net", table)));
        while (socket.find()) {
          used.add(Integer.parseInt(socket.group(1), 16));
        }
      } catch (NoSuchFileException e) {
        // IPv6 is disabled.
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return used;
  }
}
