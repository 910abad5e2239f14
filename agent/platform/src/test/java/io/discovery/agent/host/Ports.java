package io.discovery.agent.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds free ports for processes whose port must be configured before they listen. */
public final class Ports {
  private static final int LOWEST = 10_000;

  /** From this port on, the kernel may assign ports to any socket. */
  private static final int FIRST_EPHEMERAL = 32_768;

  private static final Set<Integer> RETURNED = ConcurrentHashMap.newKeySet();

  /** The start of a row in /proc/net/tcp, such as {@code 0: 0100007F:2134}. */
  private static final Pattern LOCAL_PORT = Pattern.compile("\\d+: [0-9A-F]+:([0-9A-F]{4}) ");

  private Ports() {}

  /** Returns a port that is free for TCP and UDP at every address and was not returned before. */
  public static int free() {
    Set<Integer> used = usedPorts();
    int port;
    do {
      port = ThreadLocalRandom.current().nextInt(LOWEST, FIRST_EPHEMERAL);
    } while (used.contains(port) || !RETURNED.add(port));
    return port;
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
