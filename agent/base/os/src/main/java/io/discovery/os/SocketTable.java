package io.discovery.os;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/** Reads the socket tables of this host from {@code /proc}; see proc(5). */
final class SocketTable {
  static final Path PROC = Path.of("/proc");
  static final List<String> TCP = List.of("net/tcp", "net/tcp6");
  static final List<String> UDP = List.of("net/udp", "net/udp6");

  /** For {@link #read}: sockets with any local port. */
  static final int ANY_PORT = -1;

  private static final int LOCAL_ADDRESS = 1;
  private static final int REMOTE_ADDRESS = 2;
  private static final int STATE = 3;
  private static final int UID = 7;
  private static final int INODE = 9;
  private static final String LISTENING = "0A";

  /**
   * One socket.
   *
   * @param listens whether it is a listening TCP socket
   * @param owner id of its user
   */
  record Row(
      InetSocketAddress local,
      InetSocketAddress remote,
      boolean listens,
      long owner,
      String inode) {
    /** False once its process has closed it; it is listed as root's then. */
    boolean isOpen() {
      return !inode.equals("0");
    }

    /** Its name in the list of a process's open files. */
    String name() {
      return "socket:[" + inode + "]";
    }
  }

  private SocketTable() {}

  /** Returns the sockets with a local port in those of the tables that can be read. */
  static List<Row> read(List<String> tables, int port) {
    List<Row> rows = new ArrayList<>();
    for (String table : tables) {
      try {
        rows.addAll(read(table, port, Integer.MAX_VALUE));
      } catch (IOException e) {
        // Some containers hide the tables.
      }
    }
    return rows;
  }

  /**
   * Returns the sockets with a local port in one table.
   *
   * @throws IOException also if the table has more than that number of rows
   */
  static List<Row> read(String table, int port, int maxRows) throws IOException {
    String printed =
        port == ANY_PORT ? "" : ":" + HexFormat.of().withUpperCase().toHexDigits((short) port);
    List<Row> found = new ArrayList<>();
    try (BufferedReader in = Files.newBufferedReader(PROC.resolve(table))) {
      String _ = in.readLine(); // the heading
      int rows = 0;
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (++rows > maxRows) {
          throw new IOException("the kernel's socket table has too many rows");
        }
        List<String> columns = line.contains(printed) ? columns(line) : List.of();
        if (columns.size() > INODE && columns.get(LOCAL_ADDRESS).endsWith(printed)) {
          found.add(
              new Row(
                  address(columns.get(LOCAL_ADDRESS)),
                  address(columns.get(REMOTE_ADDRESS)),
                  columns.get(STATE).equals(LISTENING),
                  Long.parseLong(columns.get(UID)),
                  columns.get(INODE)));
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

  /**
   * Returns the names of the sockets that a process has open; empty if the process has ended or
   * belongs to another user.
   */
  static Set<String> of(Path process) {
    Set<String> names = new HashSet<>();
    try (DirectoryStream<Path> open = Files.newDirectoryStream(process.resolve("fd"))) {
      for (Path file : open) {
        names.add(target(file));
      }
    } catch (IOException | DirectoryIteratorException e) {
      // The sockets found until then are valid.
      return names;
    }
    return names;
  }

  private static String target(Path file) {
    try {
      return Files.readSymbolicLink(file).toString();
    } catch (IOException e) {
      // The file was closed in the meantime.
      return "";
    }
  }
}
