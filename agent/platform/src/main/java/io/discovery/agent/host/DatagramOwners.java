package io.discovery.agent.host;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/**
 * Finds the user that has sent a datagram from this machine. Used by one thread.
 *
 * <p>The first use of {@link SocketOwners} links C functions for a tenth of a second, in which a
 * joining agent would not gossip. A join needs only a few look-ups, so these read {@code
 * /proc/net/udp}, which takes a millisecond.
 */
public final class DatagramOwners {
  /** Look-ups that read the table. Together they cost about as much as the linking. */
  private static final int MAX_READS = 100;

  /** Longest table that is read, bytes: some 400 sockets. */
  private static final int MAX_BYTES = 64 << 10;

  private static final int LOCAL_ADDRESS = 1;
  private static final int REMOTE_ADDRESS = 2;
  private static final int UID = 7;

  private int reads;

  /** Returns the user id of the sender's socket, or {@link SocketOwners#UNKNOWN}. */
  public long of(InetSocketAddress sender, InetSocketAddress receiver) {
    long listed = reads < MAX_READS ? listed(sender) : SocketOwners.UNKNOWN;
    reads = Math.min(reads + 1, MAX_READS);
    return listed == SocketOwners.UNKNOWN ? SocketOwners.ofUdp(sender, receiver) : listed;
  }

  /**
   * Returns the owner if the table leaves no doubt: an unconnected socket is bound to the sender's
   * address or to all, and all sockets with that port belong to one user.
   */
  static long listed(InetSocketAddress sender) {
    String port = ":" + HexFormat.of().withUpperCase().toHexDigits((short) sender.getPort());
    Set<String> users = new HashSet<>();
    boolean bound = false;
    try {
      for (String table : SocketTable.UDP) {
        for (String line : lines(table)) {
          List<String> columns = line.contains(port) ? columns(line) : List.of();
          if (columns.size() > UID && columns.get(LOCAL_ADDRESS).endsWith(port)) {
            InetAddress address = address(columns.get(LOCAL_ADDRESS));
            users.add(columns.get(UID));
            bound |=
                (address.isAnyLocalAddress() || address.equals(sender.getAddress()))
                    && columns.get(REMOTE_ADDRESS).endsWith(":0000");
          }
        }
      }
    } catch (IOException e) {
      return SocketOwners.UNKNOWN;
    }
    return bound && users.size() == 1
        ? Long.parseLong(users.iterator().next())
        : SocketOwners.UNKNOWN;
  }

  private static String[] lines(String table) throws IOException {
    try (InputStream in = Files.newInputStream(SocketTable.PROC.resolve(table))) {
      byte[] content = in.readNBytes(MAX_BYTES);
      if (content.length == MAX_BYTES) {
        throw new IOException("the table is too long");
      }
      return new String(content, StandardCharsets.US_ASCII).split("\n", -1);
    } catch (NoSuchFileException e) {
      // This kernel has no IPv6.
      return new String[0];
    }
  }

  private static List<String> columns(String line) {
    List<String> columns = new ArrayList<>(List.of(line.split(" ", -1)));
    columns.removeIf(String::isEmpty);
    return columns;
  }

  /** The kernel prints an address as numbers of 32 bits in the byte order of the machine. */
  private static InetAddress address(String column) throws UnknownHostException {
    ByteBuffer printed = ByteBuffer.wrap(HexFormat.of().parseHex(column, 0, column.indexOf(':')));
    ByteBuffer bytes = ByteBuffer.allocate(printed.capacity()).order(ByteOrder.nativeOrder());
    while (printed.hasRemaining()) {
      bytes.putInt(printed.getInt());
    }
    return InetAddress.getByAddress(bytes.array());
  }
}
