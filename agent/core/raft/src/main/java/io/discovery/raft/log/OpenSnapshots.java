package io.discovery.raft.log;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.UUID;

/** The open snapshots from which chunks are sent to followers: at most as many as are kept. */
final class OpenSnapshots implements Closeable {
  private final Disk disk;
  private final UUID cluster;

  /** Most recently used first. */
  private final Deque<OpenSnapshot> open = new ArrayDeque<>();

  OpenSnapshots(Disk disk, UUID cluster) {
    this.disk = disk;
    this.cluster = cluster;
  }

  /**
   * The snapshot of that name.
   *
   * @throws IOException when it cannot be read
   */
  OpenSnapshot of(String name) throws IOException {
    OpenSnapshot found = null;
    for (OpenSnapshot each : open) {
      found = each.name().equals(name) ? each : found;
    }
    if (found == null) {
      found = OpenSnapshot.open(disk, name, cluster);
      if (open.size() == LogFiles.SNAPSHOTS_KEPT) {
        open.removeLast().close();
      }
    } else {
      open.remove(found);
    }
    open.addFirst(found);
    return found;
  }

  /** Name of the open snapshot whose last entry this is; empty if there is none. */
  String name(long index) {
    for (OpenSnapshot each : open) {
      if (FileNames.snapshotIndex(each.name()) == index) {
        return each.name();
      }
    }
    return "";
  }

  /** Closes a snapshot that is damaged or was read to its end. */
  void close(OpenSnapshot snapshot) throws IOException {
    open.remove(snapshot);
    snapshot.close();
  }

  /** Closes the snapshot, because another file has replaced it: a reader must notice that. */
  void closeReplaced(String name) throws IOException {
    for (OpenSnapshot each : open.toArray(new OpenSnapshot[0])) {
      if (each.name().equals(name)) {
        close(each);
      }
    }
  }

  /** Closes the snapshots whose files were removed, to free their disk space. */
  void closeAllBut(Collection<String> names) throws IOException {
    for (OpenSnapshot each : open.toArray(new OpenSnapshot[0])) {
      if (!names.contains(each.name())) {
        close(each);
      }
    }
  }

  @Override
  public void close() throws IOException {
    while (!open.isEmpty()) {
      open.removeFirst().close();
    }
  }
}
