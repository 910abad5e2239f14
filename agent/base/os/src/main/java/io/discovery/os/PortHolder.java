package io.discovery.os;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds the process that uses a port, for the message "address in use". It is slow because it reads
 * the open files of every process, so it is used only after a start has failed. Processes of other
 * users are not identified without the necessary rights.
 */
public final class PortHolder {
  private PortHolder() {}

  /**
   * Returns text such as {@code process 4711 (consul)}, or "another process" if it is not found.
   */
  public static String of(int port) {
    Set<String> sockets = new HashSet<>();
    SocketTable.read(SocketTable.TCP, port).stream()
        .filter(SocketTable.Row::listens)
        .forEach(row -> sockets.add(row.name()));
    SocketTable.read(SocketTable.UDP, port).forEach(row -> sockets.add(row.name()));
    if (!sockets.isEmpty()) {
      try (DirectoryStream<Path> processes = Files.newDirectoryStream(SocketTable.PROC, "[0-9]*")) {
        for (Path process : processes) {
          if (!Collections.disjoint(SocketTable.of(process), sockets)) {
            return "process " + process.getFileName() + " (" + name(process) + ")";
          }
        }
      } catch (IOException e) {
        return "another process";
      }
    }
    return "another process";
  }

  private static String name(Path process) {
    try {
      return Files.readString(process.resolve("comm")).strip();
    } catch (IOException e) {
      return "?";
    }
  }
}
