package io.discovery.raft.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/**
 * Replaces a log with a leader's snapshot, because the log belongs to another history or ends
 * before the snapshot (Raft paper §7). Once the snapshot has its final name, the replacement must
 * be completed: by the process that began it or, after a crash, by the next start.
 *
 * <p>The order of the steps makes that possible. While any segment begins at the snapshot's last
 * entry or before it, the replacement is not complete, and no entry was appended after it. The
 * first segment of the new log may have the same name as an old one; the preceding term in its
 * header distinguishes them. So the old segments after the snapshot are removed first, then the new
 * segment gets its name, and the older segments are removed last. Between these steps the names are
 * made durable.
 */
final class SnapshotInstallation {
  private final Disk disk;
  private final UUID cluster;
  private final long index;
  private final long term;

  /**
   * @param index last entry that the snapshot contains
   * @param term its term
   */
  SnapshotInstallation(Disk disk, UUID cluster, long index, long term) {
    this.disk = disk;
    this.cluster = cluster;
    this.index = index;
    this.term = term;
  }

  /** Whether the replacement has begun and is not complete, given all segments. */
  boolean isInProgress(Collection<String> segments) {
    return segments.stream().anyMatch(name -> FileNames.firstIndex(name) <= index);
  }

  /** Whether the first segment of the new log has its name already. */
  boolean hasBegun(Collection<String> segments) throws IOException {
    if (!segments.contains(firstSegment())) {
      return false;
    }
    try (Disk.Handle file = disk.open(firstSegment())) {
      return FileHeader.read(file, firstSegment(), FileHeader.SEGMENT, cluster).second() == term;
    }
  }

  private String firstSegment() {
    return FileNames.segment(index + 1);
  }

  /**
   * Creates the first segment of the new log under a temporary name. Called before the snapshot is
   * renamed, because the steps after that must not need disk space.
   */
  Disk.Handle prepare() throws IOException {
    return AtomicFile.prepare(disk, firstSegment(), Segment.header(cluster, index + 1, term));
  }

  /** Deletes the file of {@link #prepare}. */
  void cancel(Disk.Handle prepared) throws IOException {
    prepared.close();
    disk.delete(firstSegment() + AtomicFile.UNFINISHED);
  }

  /**
   * Removes the segments after the snapshot, and puts the first segment of the new log in place.
   */
  void begin(DurableMark mark, Collection<String> segments) throws IOException {
    if (mark.index() > index) {
      mark.lower(index);
    }
    List<String> ends = new ArrayList<>(segments);
    ends.removeIf(name -> FileNames.firstIndex(name) <= index);
    for (String name : ends.reversed()) {
      disk.delete(name);
    }
    disk.syncNames();
    disk.rename(firstSegment() + AtomicFile.UNFINISHED, firstSegment());
    disk.syncNames();
  }

  /** Removes the segments and snapshots before the snapshot. */
  void end(Collection<String> segments, Collection<String> snapshots) throws IOException {
    for (String name : segments) {
      if (FileNames.firstIndex(name) <= index) {
        disk.delete(name);
      }
    }
    for (String name : snapshots) {
      if (FileNames.snapshotIndex(name) < index) {
        disk.delete(name);
      }
    }
    disk.syncNames();
  }
}
