package io.discovery.os;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the TCP ports on which a process listens. Commands find an agent with changed ports this
 * way.
 */
public final class Listeners {

  private Listeners() {}

  /**
   * Returns the listening addresses of a process on this host, in a form to which a client on this
   * host can connect. The list is empty if the process has ended or belongs to another user. DNS
   * and gossip also receive datagrams at the port of their listener; such ports are left out.
   */
  public static List<HostPort> of(long pid) {
    Set<String> own = SocketTable.of(SocketTable.PROC.resolve(Long.toString(pid)));
    Set<InetSocketAddress> datagrams = new HashSet<>();
    for (SocketTable.Row row : SocketTable.read(SocketTable.UDP, SocketTable.ANY_PORT)) {
      if (own.contains(row.name())) {
        datagrams.add(row.local());
      }
    }
    List<HostPort> found = new ArrayList<>();
    for (SocketTable.Row row : SocketTable.read(SocketTable.TCP, SocketTable.ANY_PORT)) {
      if (row.listens() && own.contains(row.name()) && !datagrams.contains(row.local())) {
        InetAddress host = row.local().getAddress();
        InetAddress reached = host.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : host;
        found.add(new HostPort(reached.getHostAddress(), row.local().getPort()));
      }
    }
    return found;
  }
}
