package io.discovery.os;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Finds the user that owns a socket of this machine. Any thread; waits for nothing.
 *
 * <p>{@link SockDiag} answers in microseconds, but its first use links C functions for a tenth of a
 * second. A join or a first write needs only a few look-ups, so the first ones read the tables in
 * {@code /proc}. An agent that needs more than a few will need many.
 */
public final class SocketOwners {
  /** The result if there is no such socket, or if its process has closed it. */
  public static final long UNKNOWN = -1;

  /** The user of this process. */
  public static final long OWN_USER = Integer.toUnsignedLong(ofProcess("unix:uid"));

  /** The group of this process. */
  public static final int OWN_GROUP = ofProcess("unix:gid");

  /** Time for all reads of the tables, ms. */
  private static final int BUDGET_MILLIS = 30;

  /** The kernel walks a large hash table for TCP, however few sockets there are, ms. */
  private static final int TCP_MILLIS = 10;

  private static final int UDP_MILLIS = 1;

  private static int spentMillis;

  private SocketOwners() {}

  private static int ofProcess(String attribute) {
    try {
      return (Integer) Files.getAttribute(Path.of("/proc/self"), attribute);
    } catch (IOException e) {
      // Only root is privileged then.
      return 0;
    }
  }

  /** Whether an owner is root or the user of this process. */
  public static boolean isRootOrOwn(long owner) {
    return owner == 0 || owner == OWN_USER;
  }

  /** Returns the user id of the client of a TCP connection, or {@link #UNKNOWN}. */
  public static long ofTcp(InetSocketAddress client, InetSocketAddress server) {
    long listed = spend(TCP_MILLIS) ? ListedSockets.ofTcp(client, server) : UNKNOWN;
    return listed != UNKNOWN ? listed : linked(SockDiag.ofTcp(client, server));
  }

  /** Returns the user id of the socket that has sent a datagram, or {@link #UNKNOWN}. */
  public static long ofUdp(InetSocketAddress sender, InetSocketAddress receiver) {
    long listed = spend(UDP_MILLIS) ? ListedSockets.ofUdp(sender) : UNKNOWN;
    return listed != UNKNOWN ? listed : linked(SockDiag.ofUdp(sender, receiver));
  }

  private static synchronized boolean spend(int millis) {
    if (spentMillis >= BUDGET_MILLIS) {
      return false;
    }
    spentMillis += millis;
    return true;
  }

  /** The tables save nothing once the functions are linked. */
  private static synchronized long linked(long owner) {
    spentMillis = BUDGET_MILLIS;
    return owner;
  }
}
