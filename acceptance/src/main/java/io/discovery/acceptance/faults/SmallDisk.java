package io.discovery.acceptance.faults;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.TextFiles;
import io.discovery.acceptance.Unchecked;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A small file system in memory that a test can fill. */
final class SmallDisk implements AutoCloseable {
  /** Large enough for a server's log in normal operation, and small enough to fill at once. */
  private static final int BYTES = 64 << 20;

  private static final int CHUNK = 4096;

  private final Path directory;
  private final Path ballast;

  SmallDisk(Path directory) {
    this.directory = directory;
    this.ballast = directory.resolve("ballast");
    TextFiles.directory(directory);
    Command.of("mount", "-t", "tmpfs", "-o", "size=" + BYTES, "tmpfs", directory.toString())
        .check();
  }

  /** Fills the file system completely. */
  void fill() {
    try (OutputStream out = Files.newOutputStream(ballast)) {
      while (true) {
        out.write(new byte[CHUNK]);
      }
    } catch (IOException e) {
      // The file system is full.
    }
  }

  /** Frees the space again. */
  void free() {
    Unchecked.run(() -> Files.deleteIfExists(ballast));
  }

  @Override
  public void close() {
    // Processes with open files keep the file system; its mount point is free.
    Command.of("umount", "--lazy", directory.toString()).check();
  }
}
