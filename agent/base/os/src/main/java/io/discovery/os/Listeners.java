package io.discovery.os;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * Finds the TCP ports on which a process listens. Commands find an agent with changed ports this
 * way.
 */
public final class Listeners {
  private static final int HEX = 16;

  private Listeners() {}

  /**
   * Returns the listening addresses of a process on this host, in a form to which a client on this
   * host can connect. The list is empty if the process has ended or belongs to another user. DNS
   * and gossip also receive datagrams at the port of their listener; such ports are left out.
   */
  public static List<HostPort> of(long pid) {
    Set<String> own = SocketTable.of(SocketTable.PROC.resolve(Long.toString(pid)));
    Set<String> datagrams = new HashSet<>();
    rows(SocketTable.UDP, own).forEach(row -> datagrams.add(row.address()));
    List<HostPort> found = new ArrayList<>();
    for (SocketTable.Row row : rows(SocketTable.TCP, own)) {
      if (row.listens() && !datagrams.contains(row.address())) {
        found.add(address(row.address()));
      }
    }
    return found;
  }

  private static List<SocketTable.Row> rows(List<String> tables, Set<String> sockets) {
    List<SocketTable.Row> rows = new ArrayList<>();
    for (String table : tables) {
      try {
        rows.addAll(SocketTable.read(table));
      } catch (IOException e) {
        // A host without IPv6 has no IPv6 table.
      }
    }
    rows.removeIf(row -> !sockets.contains(row.name()));
    return rows;
  }

  /** The kernel writes each 32-bit word of an address in the byte order of the machine. */
  private static HostPort address(String hex) {
    int colon = hex.indexOf(':');
    ByteBuffer words = ByteBuffer.wrap(HexFormat.of().parseHex(hex.substring(0, colon)));
    ByteBuffer address = ByteBuffer.allocate(words.remaining()).order(ByteOrder.nativeOrder());
    while (words.hasRemaining()) {
      address.putInt(words.getInt());
    }
    int port = Integer.parseInt(hex.substring(colon + 1), HEX);
    try {
      InetAddress host = InetAddress.getByAddress(address.array());
      InetAddress reached = host.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : host;
      return new HostPort(reached.getHostAddress(), port);
    } catch (UnknownHostException e) {
      throw new IllegalStateException("no address: " + hex, e);
    }
  }
}
