package io.discovery.os;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the owner of a socket in the tables of {@code /proc/net}. The result is {@link
 * SocketOwners#UNKNOWN} whenever they leave a doubt; they may miss a socket while others change.
 */
final class ListedSockets {
  /** Most lines that are read of one table. */
  private static final int MAX_LINES = 1_000;

  private ListedSockets() {}

  static long ofTcp(InetSocketAddress client, InetSocketAddress server) {
    try {
      for (String table : SocketTable.TCP) {
        for (SocketTable.Row each : SocketTable.read(table, client.getPort(), MAX_LINES)) {
          if (each.isOpen() && each.local().equals(client) && each.remote().equals(server)) {
            return each.owner();
          }
        }
      }
      return SocketOwners.UNKNOWN;
    } catch (IOException e) {
      return SocketOwners.UNKNOWN;
    }
  }

  /**
   * An unconnected socket must be bound to the sender's address or to all, and all sockets with
   * that port must belong to one user.
   */
  static long ofUdp(InetSocketAddress sender) {
    Set<Long> owners = new HashSet<>();
    boolean bound = false;
    try {
      for (String table : SocketTable.UDP) {
        for (SocketTable.Row each : SocketTable.read(table, sender.getPort(), MAX_LINES)) {
          owners.add(each.owner());
          bound |=
              each.isOpen()
                  && each.remote().getPort() == 0
                  && (each.local().getAddress().isAnyLocalAddress() || each.local().equals(sender));
        }
      }
    } catch (IOException e) {
      return SocketOwners.UNKNOWN;
    }
    return bound && owners.size() == 1 ? owners.iterator().next() : SocketOwners.UNKNOWN;
  }
}
