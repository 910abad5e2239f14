package io.discovery.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * A disk is full. The message names the file and the remedy. Both {@code os} and the Raft log throw
 * it; it is in this module so that Raft does not depend on the libraries of {@code os}.
 */
public final class StorageFull extends IOException {
  private static final long serialVersionUID = 1L;

  /** If less than this is usable, bytes, a failed write is attributed to the full disk. */
  private static final long MIN_FREE_BYTES = 64 << 10;

  /**
   * @param message for an operator: what is full, and the remedy
   */
  public StorageFull(String message) {
    super(message);
  }

  /**
   * The reason why a file could not be written: a {@link StorageFull} if its disk is full,
   * otherwise the failure itself. The JDK has no exception type for a full disk, and the message
   * depends on the locale.
   */
  public static IOException or(IOException failure, Path file) {
    String text = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
    return text.contains("no space left") || text.contains("quota exceeded") || isFull(file)
        ? new StorageFull(
            "no disk space for %s (%s); free some space on that disk"
                .formatted(file, failure.getMessage()))
        : failure;
  }

  /** A missing directory has no usable space either, but its disk is not full. */
  private static boolean isFull(Path file) {
    Path directory = file.toAbsolutePath().getParent();
    return directory != null
        && Files.isDirectory(directory)
        && directory.toFile().getUsableSpace() < MIN_FREE_BYTES;
  }
}
