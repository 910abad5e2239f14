package io.discovery.raft.log;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.Persist;
import io.discovery.raft.persistent.RestoredState;
import io.discovery.runtime.StorageFull;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The log on a {@link Disk}, without a thread of its own. Used by one thread at a time; every
 * method may block.
 *
 * <p>After any {@link IOException} other than {@link StorageFull} it must not be used again: the
 * process stops, and the next start reads what is really on disk.
 */
public final class LogStore implements Closeable {
  private static final String PROBE = "probe" + AtomicFile.UNFINISHED;

  private final Disk disk;
  private final LogSizes sizes;
  private final ServerIdentity identity;
  private final @Nullable StoredSnapshot snapshot;
  private final List<String> notices;
  private final DurableMark mark;
  private final LogFiles files;
  private final OpenSnapshots readable;
  private @Nullable RestoredState restored;
  private HardState hardState;
  private Segment active;
  private long lastIndex;
  private long lastTerm;

  LogStore(
      Disk disk,
      LogSizes sizes,
      ServerIdentity identity,
      RestoredState restored,
      @Nullable StoredSnapshot snapshot,
      List<String> notices,
      DurableMark mark,
      Segment active,
      LogFiles files,
      LogScan.Tail tail)
      throws IOException {
    this.disk = disk;
    this.sizes = sizes;
    this.identity = identity;
    this.restored = restored;
    this.snapshot = snapshot;
    this.notices = List.copyOf(notices);
    this.mark = mark;
    this.active = active;
    this.files = files;
    readable = new OpenSnapshots(disk, identity.cluster());
    hardState = restored.hardState();
    lastIndex = tail.lastIndex();
    lastTerm = tail.lastTerm();
    mark.write(lastIndex);
  }

  /**
   * Opens the log, or creates one if none exists.
   *
   * @param ifNew server and cluster of a new log
   * @throws LogCorruption if entries that may have been acknowledged are missing or damaged;
   *     nothing was changed
   * @throws StorageFull if the disk is too full for the repairs
   */
  public static LogStore open(Disk disk, ServerIdentity ifNew) throws IOException {
    return open(disk, ifNew, LogSizes.DEFAULT);
  }

  /** {@link #open(Disk, ServerIdentity)} with other bounds. */
  public static LogStore open(Disk disk, ServerIdentity ifNew, LogSizes sizes) throws IOException {
    return LogRecovery.open(disk, ifNew, sizes);
  }

  /** Server and cluster of the log. */
  public ServerIdentity identity() {
    return identity;
  }

  /** The newest snapshot found at opening. */
  public @Nullable StoredSnapshot snapshot() {
    return snapshot;
  }

  /** The repairs that opening made, for an operator. */
  public List<String> notices() {
    return notices;
  }

  /** The state found at opening. Returned only once, so that the log does not keep it in memory. */
  public RestoredState takeRestored() {
    RestoredState found = restored;
    if (found == null) {
      throw new IllegalStateException("internal error: the restored state was requested twice");
    }
    restored = null;
    return found;
  }

  /**
   * Writes all of these together, with one sync of the log.
   *
   * @throws StorageFull if none was written; the log is unchanged (a hard state may be stored)
   */
  public void persist(List<Persist> group) throws IOException {
    @Nullable HardState changed = null;
    List<Entry> entries = new ArrayList<>();
    for (Persist persist : group) {
      changed = persist.hardState() == null ? changed : persist.hardState();
      replaceOrAdd(entries, persist.entries());
    }
    if (changed != null) {
      LogFilesCreator.write(disk, identity.cluster(), changed);
      hardState = changed;
    }
    if (!entries.isEmpty()) {
      append(entries);
    }
  }

  /** Within one group too, later entries replace earlier ones with the same indexes. */
  private static void replaceOrAdd(List<Entry> entries, List<Entry> more) {
    if (!more.isEmpty()) {
      long first = more.getFirst().index();
      while (!entries.isEmpty() && entries.getLast().index() >= first) {
        entries.removeLast();
      }
      entries.addAll(more);
    }
  }

  private void append(List<Entry> entries) throws IOException {
    if (entries.getFirst().index() <= lastIndex) {
      truncateFrom(entries.getFirst().index());
    }
    if (entries.getFirst().index() != lastIndex + 1) {
      throw new IllegalStateException(
          "entry %d cannot follow entry %d".formatted(entries.getFirst().index(), lastIndex));
    }
    if (active.end() >= sizes.segmentBytes()) {
      startSegment();
    }
    if (atBound()) {
      throw new StorageFull(
          "the Raft log has reached its limit of %d MiB, because no snapshot could be taken; see the"
                  .formatted(sizes.totalBytes() >> 20)
              + " messages about snapshots in the agent's log");
    }
    long before = active.end();
    try {
      active.append(entries, lastIndex);
    } catch (StorageFull e) {
      active.truncateTo(before);
      throw e;
    }
    active.sync();
    lastIndex = entries.getLast().index();
    lastTerm = entries.getLast().term();
    mark.write(lastIndex);
  }

  /**
   * Truncates the log, because another leader's entries follow (Raft paper §5.3). First the mark is
   * lowered, then files are removed from the newest to the oldest. So a crash in between leaves a
   * valid log that is only longer.
   */
  private void truncateFrom(long index) throws IOException {
    mark.lower(index - 1);
    while (active.first() > index) {
      Segment newest = active;
      active = newest.reopen(disk, files.reopened());
      newest.close();
      disk.delete(newest.name());
      disk.syncNames();
    }
    lastTerm = active.truncateFrom(index);
    lastIndex = index - 1;
  }

  private boolean atBound() {
    return files.closedBytes() + active.end() > sizes.totalBytes();
  }

  private void startSegment() throws IOException {
    Segment full = active;
    full.seal();
    active = full.next(disk, identity.cluster(), lastIndex + 1, lastTerm);
    full.close();
    files.closed(full.name(), full.end());
  }

  /** Whether the log can grow again. */
  public boolean probe() throws IOException {
    if (atBound()) {
      return false;
    }
    readable.closeAllBut(files.snapshots());
    try (Disk.Handle file = disk.create(PROBE)) {
      file.write(ByteBuffer.allocate(sizes.probeBytes()), 0);
      file.sync();
      return true;
    } catch (StorageFull e) {
      return false;
    } finally {
      disk.delete(PROBE);
    }
  }

  /**
   * Starts a snapshot of the state after the entry. One at a time.
   *
   * @param configuration the configuration at that entry
   */
  public SnapshotFile beginSnapshot(long index, long term, Configuration configuration)
      throws IOException {
    return begin(index, term, configuration, SnapshotFile.Source.OWN);
  }

  /**
   * Starts to store a leader's snapshot; one of this server may be in progress too. One at a time.
   */
  public SnapshotFile beginReceived(long index, long term, Configuration configuration)
      throws IOException {
    return begin(index, term, configuration, SnapshotFile.Source.LEADER);
  }

  private SnapshotFile begin(
      long index, long term, Configuration configuration, SnapshotFile.Source source)
      throws IOException {
    return SnapshotFile.create(disk, identity.cluster(), index, term, configuration, source);
  }

  /**
   * Ends the content of a snapshot and makes it durable, but not yet valid. It can be read, and
   * still be abandoned.
   */
  public StoredSnapshot complete(SnapshotFile file) throws IOException {
    return file.complete();
  }

  /**
   * Makes a {@link #complete} snapshot valid, and removes the files that it makes unnecessary.
   * Returns its size.
   *
   * @throws StorageFull if the disk is full; the log is unchanged
   */
  public long finishSnapshot(SnapshotFile file) throws IOException {
    mustBeNewest(file);
    if (file.index() > lastIndex) {
      throw new IllegalStateException(
          "the snapshot contains entry %d, but the log ends with %d"
              .formatted(file.index(), lastIndex));
    }
    long bytes = file.finish();
    readable.closeReplaced(file.name());
    files.snapshot(file.name(), active.name());
    return bytes;
  }

  /** Last entry that the newest snapshot contains; 0 without one. */
  public long newestSnapshot() {
    return files.newestSnapshot();
  }

  private void mustBeNewest(SnapshotFile file) {
    if (file.index() < newestSnapshot()) {
      throw new IllegalStateException(
          "the new snapshot (index %d) is behind the previous snapshot (index %d)"
              .formatted(file.index(), newestSnapshot()));
    }
  }

  /**
   * Installs a {@link #complete} snapshot of a leader. It replaces the log, or only the beginning
   * if the log contains the snapshot's last entry (Raft paper §7). Durable when it returns.
   *
   * @throws StorageFull if the disk is full; the log is unchanged
   */
  public void install(SnapshotFile file) throws IOException {
    mustBeNewest(file);
    if (file.term() > hardState.term()) {
      // No entry may have a later term than the hard state.
      HardState later = new HardState(file.term(), null, hardState.tailCut());
      LogFilesCreator.write(disk, identity.cluster(), later);
      hardState = later;
    }
    if (hasEntry(file.index(), file.term())) {
      file.finish();
      files.snapshot(file.name(), active.name());
    } else {
      replaceLog(file);
    }
  }

  private boolean hasEntry(long index, long term) throws IOException {
    if (index > lastIndex) {
      return false;
    }
    if (index >= active.first()) {
      return active.term(index) == term;
    }
    String closed = files.segment(index);
    if (closed == null) {
      return false;
    }
    try (Disk.Handle file = disk.open(closed)) {
      return new SegmentReader(file, closed).before(index + 1).term() == term;
    }
  }

  private void replaceLog(SnapshotFile file) throws IOException {
    List<String> segments = new ArrayList<>(files.closedSegments());
    segments.add(active.name());
    SnapshotInstallation installation =
        new SnapshotInstallation(disk, identity.cluster(), file.index(), file.term());
    Disk.Handle beginning = installation.prepare();
    try {
      file.markReplacesLog();
      file.finish();
    } catch (StorageFull e) {
      installation.cancel(beginning);
      throw e;
    }
    // The replacement cannot be undone from here on.
    try {
      installation.begin(mark, segments);
      installation.end(segments, files.snapshots());
    } catch (StorageFull e) {
      throw new IOException(
          "the Raft log could not be replaced by the leader's snapshot: " + e.getMessage(), e);
    }
    active.close();
    active = active.empty(beginning, file.index() + 1);
    files.replaced(file.name());
    lastIndex = file.index();
    lastTerm = file.term();
    mark.write(lastIndex);
  }

  /**
   * Reads a part of a snapshot for a follower. A snapshot that is being read stays readable when
   * newer ones replace it, unless the disk is full.
   *
   * @param index last entry that the snapshot contains
   * @param offset position in its content, bytes
   * @throws IOException if it is missing or damaged; the log may still be used
   */
  public SnapshotPart read(long index, long offset, int maxBytes) throws IOException {
    OpenSnapshot from = readable.of(name(index));
    try {
      SnapshotPart part = from.read(offset, maxBytes);
      if (part.last() && !files.snapshots().contains(from.name())) {
        readable.close(from);
      }
      return part;
    } catch (IOException e) {
      readable.close(from);
      throw e;
    }
  }

  private String name(long index) throws IOException {
    for (String name : files.snapshots()) {
      if (FileNames.snapshotIndex(name) == index) {
        return name;
      }
    }
    String name = readable.name(index);
    if (name.isEmpty()) {
      throw new IOException("the snapshot of entry " + index + " no longer exists");
    }
    return name;
  }

  /** Closes the files. Everything that was persisted is durable already. */
  @Override
  public void close() throws IOException {
    mark.sync();
    mark.close();
    active.close();
    readable.close();
  }
}
