package io.discovery.raft.log;

import io.discovery.raft.bootstrap.BootstrapState;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.recovery.SurvivingServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The surviving part of a log whose server will not start again: everything that can be read from
 * the beginning on. {@link LogStore} refuses an incomplete log; this class reads it, and changes
 * nothing.
 *
 * <p>Used by one thread; blocks. No process may write to the log meanwhile.
 */
public final class SurvivingLog {
  private final Disk disk;
  private final List<String> names;
  private final List<String> findings = new ArrayList<>();
  private final List<Entry> entries = new ArrayList<>();
  private final BootstrapState memory;
  private final HardState hardState;
  private final @Nullable StoredSnapshot snapshot;
  private final long lastIndex;
  private final long lastTerm;
  private boolean whole = true;

  private SurvivingLog(Disk disk) throws IOException {
    this.disk = disk;
    names = disk.names();
    memory = readState();
    hardState = hardState();
    snapshot = newestSnapshot();
    long base = snapshot == null ? 0 : snapshot.index();
    long baseTerm = snapshot == null ? 0 : snapshot.term();
    readAfter(base, baseTerm);
    lastIndex = base + entries.size();
    lastTerm = entries.isEmpty() ? baseTerm : entries.getLast().term();
  }

  /**
   * Reads a log.
   *
   * @throws IOException if there is no log, or its server and cluster cannot be determined
   */
  public static SurvivingLog read(Disk disk) throws IOException {
    return new SurvivingLog(disk);
  }

  /** Reads the server and the cluster of the log. Two files contain them, and one is enough. */
  private BootstrapState readState() throws IOException {
    if (!names.contains(FileNames.IDENTITY) && FileNames.segments(names).isEmpty()) {
      throw new IOException("no Raft log found: this server never belonged to a cluster");
    }
    BootstrapState formed = null;
    ServerIdentity identity = null;
    try {
      formed = names.contains(FileNames.FORMING) ? BootstrapFile.read(disk) : null;
    } catch (LogCorruption damage) {
      addFinding(damage);
    }
    try {
      identity = LogFilesCreator.identity(disk);
    } catch (IOException e) {
      whole = false;
      findings.add(String.valueOf(e.getMessage()));
    }
    if (identity != null && (formed == null || !identity.server().equals(formed.self()))) {
      return BootstrapState.member(identity.server(), identity.cluster());
    }
    if (formed == null || formed.cluster() == null) {
      throw new IOException(
          "cannot determine which server and cluster this Raft log belongs to: " + findings);
    }
    return formed;
  }

  private UUID cluster() {
    UUID cluster = memory.cluster();
    if (cluster == null) {
      throw new IllegalStateException("internal error: the Raft log has no cluster id");
    }
    return cluster;
  }

  private void addFinding(LogCorruption damage) {
    whole = false;
    findings.add(damage.what());
  }

  private HardState hardState() throws IOException {
    try {
      HardState state = LogFilesCreator.hardState(disk, cluster());
      if (state.tailCut()) {
        whole = false;
        findings.add(
            "the Raft log lost its last entries earlier, and this server has not caught up with a"
                + " leader since");
      }
      return state;
    } catch (LogCorruption damage) {
      addFinding(damage);
    } catch (IOException e) {
      whole = false;
      findings.add("raft/" + FileNames.HARD_STATE + " is missing");
    }
    return HardState.INITIAL;
  }

  private @Nullable StoredSnapshot newestSnapshot() throws IOException {
    for (String name : FileNames.snapshotsNewestFirst(names)) {
      try {
        return SnapshotReader.verify(disk, name, cluster());
      } catch (LogCorruption damage) {
        // Irrelevant if the log before the snapshot is complete.
        findings.add(damage.what());
      }
    }
    return null;
  }

  private void readAfter(long base, long baseTerm) throws IOException {
    long durable = 0;
    boolean ofThisBoot = false;
    try {
      DurableMark mark = DurableMark.open(disk, cluster());
      durable = mark.index();
      ofThisBoot = mark.isOfThisBoot();
      mark.close();
    } catch (LogCorruption damage) {
      addFinding(damage);
    } catch (IOException e) {
      whole = false;
      findings.add("raft/" + FileNames.MARK + " is missing");
    }
    List<String> segments = segmentsAfter(base);
    try {
      if (!segments.isEmpty()) {
        scan(segments, new LogScan(disk, cluster(), durable, base, baseTerm, entries), ofThisBoot);
      }
    } catch (LogCorruption damage) {
      addFinding(damage);
    }
    long end = base + entries.size();
    if (end < durable) {
      whole = false;
      findings.add(
          "the Raft log can be read up to entry %d, but it once reached at least entry %d"
              .formatted(end, durable));
    }
  }

  /** The segments that are needed; none if they do not continue the snapshot. */
  private List<String> segmentsAfter(long base) throws IOException {
    List<String> segments = FileNames.segments(names);
    int needed = segments.size() - 1;
    while (needed >= 0 && FileNames.firstIndex(segments.get(needed)) > base + 1) {
      needed--;
    }
    StoredSnapshot newest = snapshot;
    if (needed >= 0
        && newest != null
        && SnapshotReader.replacesLog(disk, newest, cluster())
        && FileNames.firstIndex(segments.get(needed)) <= base) {
      // The segments belong to another history. No entry after the snapshot was written.
      return List.of();
    }
    return needed < 0 ? List.of() : segments.subList(needed, segments.size());
  }

  private void scan(List<String> segments, LogScan scan, boolean ofThisBoot) throws IOException {
    for (int i = 0; i < segments.size() - 1; i++) {
      scan.closed(segments.get(i), segments.get(i + 1));
    }
    LogScan.Tail tail = scan.last(segments.getLast());
    tail.file().close();
    if (tail.torn()) {
      whole &= ofThisBoot;
      findings.add(
          "incomplete write: %d bytes after entry %d were being written when the server stopped%s"
              .formatted(
                  tail.size() - tail.end(),
                  tail.lastIndex(),
                  ofThisBoot ? "; none was acknowledged" : ""));
    }
  }

  /** The bootstrap state of the server. */
  public BootstrapState memory() {
    return memory;
  }

  /** The newest complete snapshot. */
  public @Nullable StoredSnapshot snapshot() {
    return snapshot;
  }

  /** The entries after the snapshot, committed or not. */
  public List<Entry> entries() {
    return entries;
  }

  /** What is torn, damaged or missing, each in a few words for an operator. */
  public List<String> findings() {
    return findings;
  }

  /** The properties that decide from which log the cluster is recovered. */
  public SurvivingServer survivor(String place) {
    return new SurvivingServer(
        place,
        memory.self(),
        cluster(),
        Math.max(hardState.term(), lastTerm),
        lastTerm,
        lastIndex,
        members(),
        whole);
  }

  /**
   * The newest configuration; without one, the members with which the cluster was formed. A server
   * that joined later and has not read any configuration yet knows no members: it must not be taken
   * for a cluster of one.
   */
  private Configuration members() {
    for (Entry each : entries.reversed()) {
      if (each.kind() == Entry.Kind.CONFIGURATION) {
        return Configuration.decode(each.payload());
      }
    }
    StoredSnapshot newest = snapshot;
    if (newest != null) {
      return newest.configuration();
    }
    return memory.promise() == null ? Configuration.NONE : memory.promise().configuration();
  }
}
