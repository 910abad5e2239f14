package io.discovery.os;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the tables of {@code /proc}. The name of a process in them may have any bytes. */
public final class ProcFiles {
  /** The position of {@code starttime} in the result of {@link #stat}. */
  public static final int START_TIME = 19;

  private ProcFiles() {}

  /** Returns the first word after the beginning of a row, such as {@code VmRSS:}. */
  public static String row(String file, String name) throws IOException {
    for (String line : Files.readAllLines(Path.of(file), StandardCharsets.ISO_8859_1)) {
      if (line.startsWith(name)) {
        return line.substring(name.length()).strip().split(" ", 2)[0];
      }
    }
    throw new IOException(file + " has no row " + name);
  }

  /** Returns the fields after the name of a process; see proc_pid_stat(5). */
  public static String[] stat(String process) throws IOException {
    String stat = Files.readString(Path.of("/proc", process, "stat"), StandardCharsets.ISO_8859_1);
    return stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
  }
}
