package io.discovery.raft.log;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.RestoredState;
import io.discovery.runtime.StorageFull;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files of a log at the start. Either everything that may have been acknowledged is
 * found, or it throws and has changed nothing.
 */
final class LogRecovery {
  private final Disk disk;
  private final LogSizes sizes;
  private final List<String> notices = new ArrayList<>();
  private final List<String> names;
  private final ServerIdentity identity;
  private final DurableMark mark;
  private final @Nullable StoredSnapshot snapshot;
  private final long base;
  private final long baseTerm;
  private final SnapshotInstallation installation;
  private final List<Entry> entries = new ArrayList<>();
  private final List<String> damagedSnapshots = new ArrayList<>();
  private @Nullable LogCorruption newestDamage;
  private HardState hardState;

  /** What {@link LogStore#open} does. */
  static LogStore open(Disk disk, ServerIdentity ifNew, LogSizes sizes) throws IOException {
    try {
      LogRecovery recovery = new LogRecovery(disk, ifNew, sizes);
      try {
        return recovery.finish();
      } catch (IOException e) {
        recovery.mark.close();
        throw e;
      }
    } catch (StorageFull e) {
      throw new StorageFull(
          "the log cannot be opened on a full disk: " + e.getMessage() + ", then start again");
    }
  }

  private LogRecovery(Disk disk, ServerIdentity ifNew, LogSizes sizes) throws IOException {
    this.disk = disk;
    this.sizes = sizes;
    List<String> found = disk.names();
    if (!found.contains(FileNames.IDENTITY)) {
      LogFilesCreator.create(disk, found, ifNew);
      found = disk.names();
    }
    // Renames of the last process may not be durable yet.
    disk.syncNames();
    names = found;
    identity = LogFilesCreator.identity(disk);
    mustExist(FileNames.HARD_STATE, "Without it the server could vote twice in one term.");
    hardState = LogFilesCreator.hardState(disk, identity.cluster());
    mark = openMark();
    snapshot = newestValidSnapshot();
    base = snapshot == null ? 0 : snapshot.index();
    baseTerm = snapshot == null ? 0 : snapshot.term();
    installation = new SnapshotInstallation(disk, identity.cluster(), base, baseTerm);
  }

  private void mustExist(String name, String meaning) throws LogCorruption {
    if (!names.contains(name)) {
      throw LogCorruption.missing(name, meaning);
    }
  }

  private DurableMark openMark() throws IOException {
    mustExist(FileNames.MARK, "Without it the server cannot detect a truncated Raft log.");
    return DurableMark.open(disk, identity.cluster());
  }

  private @Nullable StoredSnapshot newestValidSnapshot() throws IOException {
    for (String name : FileNames.snapshotsNewestFirst(names)) {
      try {
        return SnapshotReader.verify(disk, name, identity.cluster());
      } catch (LogCorruption damage) {
        damagedSnapshots.add(name);
        newestDamage = newestDamage == null ? damage : newestDamage;
      }
    }
    return null;
  }

  private LogStore finish() throws IOException {
    List<String> segments = FileNames.segments(names);
    if (segments.isEmpty()) {
      throw LogCorruption.missing(FileNames.segment(base + 1), "The Raft log has been removed.");
    }
    try {
      StoredSnapshot newest = snapshot;
      return newest != null
              && SnapshotReader.replacesLog(disk, newest, identity.cluster())
              && installation.isInProgress(segments)
          ? finishInstallation(segments, newest.name())
          : openExisting(segments);
    } catch (LogCorruption damage) {
      // A complete log could replace the damaged snapshot. It is not complete, so the snapshot must
      // be repaired first.
      LogCorruption first = newestDamage;
      if (first == null) {
        throw damage;
      }
      first.addSuppressed(damage);
      throw first;
    }
  }

  private LogStore openExisting(List<String> segments) throws IOException {
    List<String> needed = segments.subList(firstNeeded(segments), segments.size());
    LogScan.Tail tail = scanSegments(needed);
    // The log is complete, so files may be changed from here on.
    removeLeftovers();
    repair(tail);
    List<String> kept = FileNames.snapshotsNewestFirst(names);
    kept.removeAll(damagedSnapshots);
    return store(tail, segments.subList(0, segments.size() - 1), kept);
  }

  /** Completes the installation of a leader's snapshot that a crash interrupted. */
  private LogStore finishInstallation(List<String> segments, String snapshotName)
      throws IOException {
    checkTerm(baseTerm);
    List<String> rest = List.of();
    LogScan.Tail tail;
    if (installation.hasBegun(segments)) {
      rest = segments.stream().filter(name -> FileNames.firstIndex(name) > base).toList();
      tail = scanSegments(rest);
      removeLeftovers();
    } else {
      removeLeftovers();
      Disk.Handle beginning = installation.prepare();
      installation.begin(mark, segments);
      tail = LogScan.empty(beginning, base, baseTerm);
    }
    installation.end(segments, FileNames.snapshotsNewestFirst(names));
    repair(tail);
    notices.add(
        "finished installing the leader's snapshot (index %d); the agent had stopped during the installation;"
                .formatted(base)
            + " nothing to do");
    List<String> closed = rest.isEmpty() ? rest : rest.subList(0, rest.size() - 1);
    return store(tail, closed, List.of(snapshotName));
  }

  /** Reads the segments and checks that they contain everything that was acknowledged. */
  private LogScan.Tail scanSegments(List<String> segments) throws IOException {
    LogScan scan = new LogScan(disk, identity.cluster(), mark.index(), base, baseTerm, entries);
    for (int i = 0; i < segments.size() - 1; i++) {
      scan.closed(segments.get(i), segments.get(i + 1));
    }
    LogScan.Tail tail = scan.last(segments.getLast());
    try {
      checkComplete(tail);
      checkTerm(tail.lastTerm());
      return tail;
    } catch (LogCorruption damage) {
      tail.file().close();
      throw damage;
    }
  }

  /** Position of the last segment that begins early enough. */
  private int firstNeeded(List<String> segments) throws LogCorruption {
    int needed = segments.size() - 1;
    while (needed > 0 && FileNames.firstIndex(segments.get(needed)) > base + 1) {
      needed--;
    }
    if (FileNames.firstIndex(segments.get(needed)) <= base + 1) {
      return needed;
    }
    throw new LogCorruption(
        segments.get(needed),
        0,
        "entries are missing between this file and the newest snapshot, which ends with index "
            + base,
        "A snapshot or some Raft log files have been removed.",
        LogCorruption.RESTORE);
  }

  private void checkComplete(LogScan.Tail tail) throws LogCorruption {
    if (tail.lastIndex() < Math.max(mark.index(), base)) {
      throw new LogCorruption(
          tail.name(),
          tail.end(),
          "the Raft log ends with index %d, but entries up to index %d had been synced to disk"
              .formatted(tail.lastIndex(), Math.max(mark.index(), base)),
          "Acknowledged entries have been lost after they had been written.",
          LogCorruption.RESTORE);
    }
  }

  private void checkTerm(long term) throws LogCorruption {
    if (term > hardState.term()) {
      throw new LogCorruption(
          FileNames.HARD_STATE,
          FileHeader.BYTES,
          "it contains term %d, but the Raft log has entries of term %d"
              .formatted(hardState.term(), term),
          "The file is older than the log: it was restored or copied without the log.",
          LogCorruption.RESTORE);
    }
  }

  private void removeLeftovers() throws IOException {
    for (String name : names) {
      if (name.endsWith(AtomicFile.UNFINISHED)) {
        disk.delete(name);
      }
    }
    for (String name : damagedSnapshots) {
      notices.add(
          ("the damaged snapshot raft/%s was removed; nothing is lost, because the Raft log still"
                      + " has the entries that the snapshot covered;")
                  .formatted(name)
              + " check the disk (its kernel messages, SMART)");
      disk.delete(name);
    }
  }

  private void repair(LogScan.Tail tail) throws IOException {
    if (tail.torn() && mark.isOfThisBoot()) {
      notices.add(
          "torn tail cut "
              + where(tail)
              + "; the agent removed incomplete entries from the end of the Raft log; they were"
              + " being written when the process stopped, and none was acknowledged; nothing to"
              + " do");
    } else if (tail.torn()) {
      // The hard state is written before the tail is cut: without the tail, a restart could not
      // detect that entries are missing. The new term invalidates the acknowledgements of the old
      // one.
      hardState = new HardState(hardState.term() + 1, null, true);
      LogFilesCreator.write(disk, identity.cluster(), hardState);
      notices.add(
          "torn tail cut "
              + where(tail)
              + "; the agent removed incomplete entries from the end of the Raft log; they were"
              + " being written when the machine stopped; if this is the only server, nothing is"
              + " lost; otherwise this server votes again once it has caught up with a leader;"
              + " nothing to do");
    }
    tail.makeDurable();
  }

  private static String where(LogScan.Tail tail) {
    return "file=raft/%s offset=%d bytes=%d"
        .formatted(tail.name(), tail.end(), tail.size() - tail.end());
  }

  private LogStore store(LogScan.Tail tail, List<String> closed, List<String> snapshots)
      throws IOException {
    RestoredState restored =
        new RestoredState(
            hardState,
            base,
            baseTerm,
            snapshot == null ? 0 : snapshot.bytes(),
            snapshot == null ? Configuration.NONE : snapshot.configuration(),
            entries);
    Segment active =
        new Segment(tail.file(), tail.name(), tail.end(), tail.repairedSize(), sizes.aheadBytes());
    LogFiles files = new LogFiles(disk, closed, snapshots);
    return new LogStore(
        disk, sizes, identity, restored, snapshot, notices, mark, active, files, tail);
  }
}
