package io.discovery.simulator;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.KvStore;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.Snapshot;
import io.discovery.raft.Configuration;
import io.discovery.raft.Entry;
import io.discovery.raft.HardState;
import io.discovery.raft.Input;
import io.discovery.raft.Message;
import io.discovery.raft.Outcome;
import io.discovery.raft.Output;
import io.discovery.raft.Persist;
import io.discovery.raft.RestoredState;
import io.discovery.raft.log.Disk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Bugs that systems of this kind have had in the environment of the core: in the log, the disk, or
 * the code that carries out effects. The product has none of them.
 */
enum ServerBug implements BugSeams {
  /** The log confirms a write when it is requested instead of when it is done. */
  ACKNOWLEDGED_BEFORE_WRITTEN {
    @Override
    public Input beforePersisting(Persist asked) {
      return new Input.Persisted(asked.term(), asked.index());
    }

    @Override
    public @Nullable Input afterPersisting(Input answer, Persist newest) {
      return answer instanceof Input.Persisted ? null : answer;
    }
  },
  /** The log confirms the last request instead of the last write. */
  CONFIRMS_THE_LAST_REQUEST {
    @Override
    public Input afterPersisting(Input answer, Persist newest) {
      return answer instanceof Input.Persisted
          ? new Input.Persisted(newest.term(), newest.index())
          : answer;
    }
  },
  /** Records are written without a sync. */
  LOG_NOT_SYNCED {
    @Override
    public Disk disk(Disk disk) {
      return new LossyDisk(disk, "log-", Set.of(LossyDisk.Effect.SYNC));
    }
  },
  /** Term and vote are written without a sync. */
  HARD_STATE_NOT_SYNCED {
    @Override
    public Disk disk(Disk disk) {
      return new LossyDisk(disk, "hardstate", Set.of(LossyDisk.Effect.SYNC));
    }
  },
  /** A file is created or renamed without a sync of the directory. */
  NAMES_NOT_SYNCED {
    @Override
    public Disk disk(Disk disk) {
      return new LossyDisk(disk, "", Set.of(LossyDisk.Effect.SYNC_OF_NAMES));
    }
  },
  /** A snapshot gets its final name before its content is durable. */
  SNAPSHOT_NOT_SYNCED {
    @Override
    public Disk disk(Disk disk) {
      return new LossyDisk(disk, "snapshot-", Set.of(LossyDisk.Effect.SYNC));
    }
  },
  /** The failure of a sync is ignored. */
  FAILED_SYNC_IGNORED {
    @Override
    public Disk disk(Disk disk) {
      return new LossyDisk(disk, "", Set.of(LossyDisk.Effect.FAILURE_OF_SYNC));
    }
  },
  /** Records that a full disk refused stay in the log. */
  REFUSED_WRITE_NOT_CUT {
    @Override
    public Disk disk(Disk disk) {
      return new LossyDisk(disk, "log-", Set.of(LossyDisk.Effect.TRUNCATION));
    }
  },
  /** A write that a full disk refused counts as written. */
  FULL_DISK_ACKNOWLEDGED {
    @Override
    public Input afterPersisting(Input answer, Persist newest) {
      return answer instanceof Input.NotPersisted
          ? new Input.Persisted(newest.term(), newest.index())
          : answer;
    }
  },
  /** The server never checks whether a full disk has free space again. */
  FREE_SPACE_NOT_DETECTED {
    @Override
    public boolean probesStorage() {
      return false;
    }
  },
  /** The snapshot lacks its last entry. */
  SNAPSHOT_DROPS_LAST_ENTRY {
    @Override
    public Snapshot captured(Snapshot beforeLastEntry, Snapshot now) {
      return new Snapshot(
          now.index(),
          now.clusterTime(),
          now.featureLevel(),
          now.termStart(),
          beforeLastEntry.registry(),
          beforeLastEntry.kv(),
          beforeLastEntry.sessions(),
          beforeLastEntry.lockDelays(),
          beforeLastEntry.autopilot(),
          beforeLastEntry.gossipKeys(),
          beforeLastEntry.acl(),
          beforeLastEntry.git(),
          beforeLastEntry.alerts(),
          beforeLastEntry.queries(),
          beforeLastEntry.upgraded(),
          beforeLastEntry.restoring());
    }
  },
  /** The snapshot lacks a restore in progress. */
  SNAPSHOT_LACKS_A_RESTORE {
    @Override
    public Snapshot captured(Snapshot beforeLastEntry, Snapshot now) {
      return now.withoutRestore();
    }
  },
  /** Restored data keeps the indexes of the saved state. */
  RESTORED_WITH_ITS_OLD_INDEXES {
    @Override
    public ApplyResult applied(Snapshot before, Command command, ApplyResult applied) {
      PendingRestore pending = before.restoring();
      if (!(command instanceof Command.RestoreEnd)
          || !(applied.result() instanceof Command.Result.Done)
          || pending == null) {
        return applied;
      }
      Snapshot next =
          new Snapshot(
              applied.next().index(),
              applied.next().clusterTime(),
              applied.next().featureLevel(),
              applied.next().termStart(),
              pending.partial().registry(),
              pending.partial().kv(),
              applied.next().sessions(),
              applied.next().lockDelays(),
              applied.next().autopilot(),
              applied.next().gossipKeys(),
              applied.next().acl(),
              applied.next().git(),
              applied.next().alerts(),
              applied.next().queries(),
              applied.next().upgraded(),
              null);
      return new ApplyResult(next, applied.result(), applied.changed());
    }
  },
  /** The parts of a restore take effect one by one. */
  RESTORED_PART_BY_PART {
    @Override
    public ApplyResult applied(Snapshot before, Command command, ApplyResult applied) {
      PendingRestore pending = applied.next().restoring();
      if (!(command instanceof Command.RestorePart) || pending == null) {
        return applied;
      }
      Snapshot next =
          new Snapshot(
              applied.next().index(),
              applied.next().clusterTime(),
              applied.next().featureLevel(),
              applied.next().termStart(),
              applied.next().registry(),
              new KvStore(
                  pending.partial().kv().entries(),
                  pending.partial().kv().held(),
                  applied.next().index()),
              applied.next().sessions(),
              applied.next().lockDelays(),
              applied.next().autopilot(),
              applied.next().gossipKeys(),
              applied.next().acl(),
              applied.next().git(),
              applied.next().alerts(),
              applied.next().queries(),
              applied.next().upgraded(),
              pending);
      return new ApplyResult(next, applied.result(), applied.changed());
    }
  },
  /** Entries that are found at a start are proposed again. */
  APPLIED_TWICE_AFTER_RESTART {
    @Override
    public List<byte[]> proposedAtStart(RestoredState found) {
      return found.entries().stream()
          .filter(entry -> entry.kind() == Entry.Kind.COMMAND)
          .skip(Math.max(0, found.entries().size() - 3L))
          .map(Entry::payload)
          .toList();
    }
  },
  /** The last entry of a torn log is used with only half of its payload. */
  TORN_TAIL_SERVED {
    @Override
    public RestoredState restored(RestoredState found, boolean tornTail) {
      if (!tornTail || found.entries().isEmpty()) {
        return found;
      }
      List<Entry> entries = new ArrayList<>(found.entries());
      Entry last = entries.removeLast();
      byte[] half = last.payload().clone();
      Arrays.fill(half, half.length / 2, half.length, (byte) 0);
      entries.add(new Entry(last.kind(), last.term(), last.index(), half));
      return new RestoredState(
          found.hardState(),
          found.snapshotIndex(),
          found.snapshotTerm(),
          found.snapshotBytes(),
          found.configuration(),
          entries);
    }
  },
  /** After a start with a torn tail, one more entry is removed. */
  VALID_TAIL_CUT {
    @Override
    public RestoredState restored(RestoredState found, boolean tornTail) {
      List<Entry> entries = found.entries();
      boolean cut = tornTail && !entries.isEmpty();
      return new RestoredState(
          found.hardState(),
          found.snapshotIndex(),
          found.snapshotTerm(),
          found.snapshotBytes(),
          found.configuration(),
          cut ? entries.subList(0, entries.size() - 1) : entries);
    }
  },
  /** A start derives term and vote from the log instead of reading them. */
  VOTE_FORGOTTEN_AFTER_A_CRASH {
    @Override
    public RestoredState restored(RestoredState found, boolean tornTail) {
      boolean bare = found.entries().isEmpty();
      long term = bare ? found.snapshotTerm() : found.entries().getLast().term();
      return with(found, new HardState(term, null, found.hardState().tailCut()));
    }
  },
  /** The tail of a log is cut, but this is not recorded. */
  CUT_TAIL_NOT_RECORDED {
    @Override
    public RestoredState restored(RestoredState found, boolean tornTail) {
      HardState known = found.hardState();
      return with(found, new HardState(known.term(), known.votedFor(), false));
    }
  },
  /** Entries of a deposed leader are accepted, and replace committed ones. */
  DEPOSED_LEADER_REPLACES_ENTRIES {
    @Override
    public Message received(Message message, long term) {
      return message instanceof Message.Append m && m.term() < term
          ? new Message.Append(
              m.from(), m.to(), term, m.prevIndex(), m.prevTerm(), m.entries(), m.commit())
          : message;
    }
  },
  /** A machine that lost its data returns with its old server id. */
  WIPED_SERVER_KEEPS_ITS_ID {
    @Override
    public boolean getsNewIdAfterWipe() {
      return false;
    }
  },
  /** Every server counts as supporting the highest feature level. */
  LEVEL_RISES_TOO_EARLY {
    @Override
    public Message received(Message message, long term) {
      return message instanceof Message.HeartbeatReply m
          ? new Message.HeartbeatReply(
              m.from(), m.to(), m.term(), m.round(), Cluster.FIRST_LEVEL + 9)
          : message;
    }
  },
  /** Commands are stamped with the machine's wall clock. */
  STAMPED_BY_THE_WALL_CLOCK {
    @Override
    public long stamp(long cluster, long wall) {
      return wall;
    }
  },
  /** Readers get the published state while other servers learn of newer entries. */
  LEASE_VALID_WHILE_SENDING {
    @Override
    public long leaseWhileSending(boolean applies, long leaseUntil) {
      return leaseUntil;
    }
  },
  /** Votes and acknowledgements are sent before the state that they depend on is durable. */
  SENT_BEFORE_DURABLE {
    @Override
    public boolean waits() {
      return false;
    }
  },
  /** A stored snapshot of the leader lacks the configuration. */
  SNAPSHOT_WITHOUT_MEMBERS {
    @Override
    public Output.ChunkToStore stored(Output.ChunkToStore chunk) {
      return new Output.ChunkToStore(
          chunk.index(),
          chunk.term(),
          Configuration.NONE,
          chunk.offset(),
          chunk.bytes(),
          chunk.last());
    }
  },
  /** A leader's snapshot is stored, but does not replace the state. */
  SNAPSHOT_DOES_NOT_REPLACE_THE_STATE {
    @Override
    public boolean putsInPlace() {
      return false;
    }
  },
  /** Writes are answered before they are visible to readers. */
  ANSWERED_BEFORE_PUBLISHED {
    @Override
    public Snapshot published(Snapshot beforeLastBatch, Snapshot now) {
      return beforeLastBatch;
    }
  },
  /** An unknown outcome is reported as a refusal. */
  UNKNOWN_REPORTED_AS_REFUSED {
    @Override
    public Outcome reported(Outcome outcome) {
      return outcome instanceof Outcome.Indeterminate unknown
          ? new Outcome.Rejected(Outcome.Reason.BUSY, unknown.why())
          : outcome;
    }
  };

  private static RestoredState with(RestoredState found, HardState hardState) {
    return new RestoredState(
        hardState,
        found.snapshotIndex(),
        found.snapshotTerm(),
        found.snapshotBytes(),
        found.configuration(),
        found.entries());
  }
}
