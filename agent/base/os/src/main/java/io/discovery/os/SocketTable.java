package io.discovery.os;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads the socket tables of this host from {@code /proc}; see proc(5). */
final class SocketTable {
  static final Path PROC = Path.of("/proc");
  static final List<String> TCP = List.of("net/tcp", "net/tcp6");
  static final List<String> UDP = List.of("net/udp", "net/udp6");

  private static final int LOCAL_ADDRESS = 1;
  private static final int STATE = 3;
  private static final int INODE = 9;
  private static final String LISTENING = "0A";

  /**
   * One socket.
   *
   * @param address local address and port in hexadecimal, separated by a colon
   * @param listens whether it is a listening TCP socket
   * @param name name of the socket in the list of a process's open files
   */
  record Row(String address, boolean listens, String name) {}

  private SocketTable() {}

  static List<Row> read(String table) throws IOException {
    List<Row> rows = new ArrayList<>();
    for (String line : Files.readAllLines(PROC.resolve(table))) {
      String[] columns = line.strip().split("\\s+", -1);
      if (columns.length > INODE) {
        rows.add(
            new Row(
                columns[LOCAL_ADDRESS],
                columns[STATE].equals(LISTENING),
                "socket:[" + columns[INODE] + "]"));
      }
    }
    return rows;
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
