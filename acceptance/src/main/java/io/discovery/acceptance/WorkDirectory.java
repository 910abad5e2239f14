package io.discovery.acceptance;

import io.discovery.os.FileTrust;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Chooses where the tests keep their files, from which agents must accept programs. */
final class WorkDirectory {
  private WorkDirectory() {}

  /**
   * Creates the directory and returns it. If other users may write it or a directory above it, as
   * in a clone made with umask 002, returns a temporary directory instead, and links to it there.
   * The same goes for a path that the scripts of the tests would have to quote.
   */
  static Path trusted(Path preferred) {
    try {
      Files.createDirectories(preferred);
      if (FileTrust.of(preferred) == null && preferred.toString().matches("[\\w./-]+")) {
        return preferred;
      }
      Path other = Files.createTempDirectory("discovery-acceptance-");
      // Some tests run programs as other users.
      Files.setPosixFilePermissions(other, PosixFilePermissions.fromString("rwxr-xr-x"));
      Files.createSymbolicLink(preferred.resolve(other.getFileName()), other);
      return other;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
