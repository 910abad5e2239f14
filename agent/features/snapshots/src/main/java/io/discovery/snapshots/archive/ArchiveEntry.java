package io.discovery.snapshots.archive;

import io.discovery.catalog.PendingRestore;
import org.jspecify.annotations.Nullable;

/** The files in an archive, in the order in which they are written. */
enum ArchiveEntry {
  META("meta.json", 64 << 10),
  STATE("state.bin", PendingRestore.MAX_BYTES),
  SUMS("SHA256SUMS", 4 << 10);

  private final String file;
  private final long maxBytes;

  ArchiveEntry(String file, long maxBytes) {
    this.file = file;
    this.maxBytes = maxBytes;
  }

  String file() {
    return file;
  }

  /**
   * Size limit: a larger file is refused before it is read. The limit of {@link #STATE} is the
   * largest state that can be restored.
   */
  long maxBytes() {
    return maxBytes;
  }

  /** The entry with that file name, or null. */
  static @Nullable ArchiveEntry named(String file) {
    for (ArchiveEntry member : values()) {
      if (member.file.equals(file)) {
        return member;
      }
    }
    return null;
  }
}
