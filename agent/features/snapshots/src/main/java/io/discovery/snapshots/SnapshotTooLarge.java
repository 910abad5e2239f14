package io.discovery.snapshots;

import java.io.IOException;

/** A snapshot exceeds its share of the free disk space. */
final class SnapshotTooLarge extends IOException {
  private static final long serialVersionUID = 1L;

  private static final int MIB = 1 << 20;

  SnapshotTooLarge(long maxBytes) {
    super(
        "the snapshot is larger than %d MiB, the limit for a snapshot on this disk"
            .formatted(maxBytes / MIB));
  }
}
