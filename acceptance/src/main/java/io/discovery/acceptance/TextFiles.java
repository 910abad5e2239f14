package io.discovery.acceptance;

import java.nio.file.Files;
import java.nio.file.Path;

/** Reads and writes the files of a test, without checked exceptions. */
public final class TextFiles {
  private TextFiles() {}

  /** Returns the text of a file. */
  public static String read(Path file) {
    return Unchecked.get(() -> Files.readString(file));
  }

  /** Writes a file and returns its path. */
  public static Path write(Path file, String text) {
    return Unchecked.get(() -> Files.writeString(file, text));
  }

  /** Creates a directory with its parents and returns its path. */
  public static Path directory(Path directory) {
    return Unchecked.get(() -> Files.createDirectories(directory));
  }
}
