package io.discovery.os;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** The file descriptors of this process. */
public final class Descriptors {
  /** The start of a program needs two for its output, and some for the search. */
  private static final int NEEDED = 4;

  private Descriptors() {}

  /** Whether the process or the system has too few left to run a check. Does not block. */
  public static boolean areExhausted() {
    try {
      open(NEEDED);
      return false;
    } catch (IOException e) {
      // Other failures, as in a root directory without /dev, have types of their own.
      return e.getClass() == FileSystemException.class;
    }
  }

  private static void open(int count) throws IOException {
    if (count > 0) {
      try (FileChannel _ = FileChannel.open(Path.of("/dev/null"))) {
        open(count - 1);
      }
    }
  }
}
