package io.discovery.acceptance;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/** Allocates ports of this machine. */
public final class Ports {
  private static final int LOWEST = 10_000;

  /**
   * From this port on the kernel assigns ephemeral ports. It could assign such a port to another
   * program before the agent listens, or while the agent restarts.
   */
  private static final int FIRST_EPHEMERAL = 32_768;

  /** Ports already returned; their users may not have opened them yet. */
  private static final Set<Integer> ALLOCATED = ConcurrentHashMap.newKeySet();

  private Ports() {}

  /** Returns a port that is free for TCP and UDP at every address and was not returned before. */
  public static int free() {
    int port;
    do {
      port = ThreadLocalRandom.current().nextInt(LOWEST, FIRST_EPHEMERAL);
    } while (!isFree(port) || !ALLOCATED.add(port));
    return port;
  }

  private static boolean isFree(int port) {
    try (ServerSocket streams = new ServerSocket(port);
        DatagramSocket packets = new DatagramSocket(port)) {
      return streams.isBound() && packets.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
