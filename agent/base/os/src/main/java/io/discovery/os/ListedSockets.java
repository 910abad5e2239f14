package io.discovery.os;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * Finds the owner of a socket in the tables of {@code /proc/net}. The result is {@link
 * SocketOwners#UNKNOWN} whenever they leave a doubt; they may miss a socket while others change.
 */
final class ListedSockets {
  /** Most lines that are read of one table. */
  private static final int MAX_LINES = 1_000;

  private static final int LOCAL_ADDRESS = 1;
  private static final int REMOTE_ADDRESS = 2;
  private static final int UID = 7;
  private static final int INODE = 9;

  /**
   * @param open false once its process has closed it; it is listed as root's then
   */
  private record Socket(
      InetSocketAddress local, InetSocketAddress remote, long owner, boolean open) {}

  private ListedSockets() {}

  static long ofTcp(InetSocketAddress client, InetSocketAddress server) {
    try {
      for (String table : SocketTable.TCP) {
        for (Socket each : withPort(table, client.getPort())) {
          if (each.open() && each.local().equals(client) && each.remote().equals(server)) {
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
        for (Socket each : withPort(table, sender.getPort())) {
          owners.add(each.owner());
          bound |=
              each.open()
                  && each.remote().getPort() == 0
                  && (each.local().getAddress().isAnyLocalAddress() || each.local().equals(sender));
        }
      }
    } catch (IOException e) {
      return SocketOwners.UNKNOWN;
    }
    return bound && owners.size() == 1 ? owners.iterator().next() : SocketOwners.UNKNOWN;
  }

  /** Returns the sockets with a local port. */
  private static List<Socket> withPort(String table, int port) throws IOException {
    String printed = ":" + HexFormat.of().withUpperCase().toHexDigits((short) port);
    List<Socket> found = new ArrayList<>();
    try (BufferedReader in = Files.newBufferedReader(SocketTable.PROC.resolve(table))) {
      int lines = 0;
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (++lines > MAX_LINES) {
          throw new IOException("the table is too long");
        }
        List<String> columns = line.contains(printed) ? columns(line) : List.of();
        if (columns.size() > INODE && columns.get(LOCAL_ADDRESS).endsWith(printed)) {
          found.add(
              new Socket(
                  address(columns.get(LOCAL_ADDRESS)),
                  address(columns.get(REMOTE_ADDRESS)),
                  Long.parseLong(columns.get(UID)),
                  !columns.get(INODE).equals("0")));
        }
      }
    } catch (NoSuchFileException e) {
      // This kernel has no IPv6.
    }
    return found;
  }

  private static List<String> columns(String line) {
    List<String> columns = new ArrayList<>(List.of(line.split(" ", -1)));
    columns.removeIf(String::isEmpty);
    return columns;
  }

  /** The kernel prints an address as numbers of 32 bits in the byte order of the machine. */
  private static InetSocketAddress address(String column) throws UnknownHostException {
    int colon = column.indexOf(':');
    ByteBuffer printed = ByteBuffer.wrap(HexFormat.of().parseHex(column, 0, colon));
    ByteBuffer bytes = ByteBuffer.allocate(printed.capacity()).order(ByteOrder.nativeOrder());
    while (printed.hasRemaining()) {
      bytes.putInt(printed.getInt());
    }
    return new InetSocketAddress(
        InetAddress.getByAddress(bytes.array()),
        HexFormat.fromHexDigits(column, colon + 1, column.length()));
  }
}
