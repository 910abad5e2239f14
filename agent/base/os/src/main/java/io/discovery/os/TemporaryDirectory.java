package io.discovery.os;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * A data directory that is removed when the agent stops, used by a development agent without a
 * configured one.
 */
public final class TemporaryDirectory {
  private TemporaryDirectory() {}

  /** Creates a directory that only this user may access. */
  public static Path create() throws IOException {
    return Files.createTempDirectory("discovery-dev-");
  }

  /** Removes the directory and its content. It follows no symbolic link. */
  public static void remove(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      try (DirectoryStream<Path> content = Files.newDirectoryStream(path)) {
        for (Path each : content) {
          remove(each);
        }
      } catch (DirectoryIteratorException e) {
        throw e.getCause();
      }
    }
    Files.delete(path);
  }
}
