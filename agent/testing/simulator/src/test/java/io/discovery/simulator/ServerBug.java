package io.discovery.simulator;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.kv.KvStore;
import io.discovery.raft.Message;
import io.discovery.raft.log.Disk;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.RestoredState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Bugs that systems of this kind have had in the environment of the core: in the log, the disk or
 * the network. The product has none of them.
 */
enum ServerBug implements BugSeams {
  /** Records are written without a sync. */
  LOG_NOT_SYNCED,
  /** Term and vote are written without a sync. */
  HARD_STATE_NOT_SYNCED,
  /** A file is created or renamed without a sync of the directory. */
  NAMES_NOT_SYNCED,
  /** A snapshot gets its final name before its content is durable. */
  SNAPSHOT_NOT_SYNCED,
  /** The failure of a sync is ignored. */
  FAILED_SYNC_IGNORED,
  /** Records that a full disk refused stay in the log. */
  REFUSED_WRITE_NOT_CUT,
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
          applied.next().with(pending.partial().registry()).with(pending.partial().kv());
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
      KvStore part = pending.partial().kv();
      Snapshot next =
          applied.next().with(new KvStore(part.entries(), part.held(), applied.next().index()));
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
      return with(found, found.hardState(), entries);
    }
  },
  /** After a start with a torn tail, one more entry is removed. */
  VALID_TAIL_CUT {
    @Override
    public RestoredState restored(RestoredState found, boolean tornTail) {
      List<Entry> entries = found.entries();
      boolean cut = tornTail && !entries.isEmpty();
      return with(found, found.hardState(), cut ? entries.subList(0, entries.size() - 1) : entries);
    }
  },
  /** A start derives term and vote from the log instead of reading them. */
  VOTE_FORGOTTEN_AFTER_A_CRASH {
    @Override
    public RestoredState restored(RestoredState found, boolean tornTail) {
      boolean bare = found.entries().isEmpty();
      long term = bare ? found.snapshotTerm() : found.entries().getLast().term();
      return with(found, new HardState(term, null, found.hardState().tailCut()), found.entries());
    }
  },
  /** The tail of a log is cut, but this is not recorded. */
  CUT_TAIL_NOT_RECORDED {
    @Override
    public RestoredState restored(RestoredState found, boolean tornTail) {
      HardState known = found.hardState();
      return with(found, new HardState(known.term(), known.votedFor(), false), found.entries());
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
  };

  @Override
  public Disk disk(Disk disk) {
    return switch (this) {
      case LOG_NOT_SYNCED -> LossyDisk.of(disk, "log-", LossyDisk.Effect.SYNC);
      case HARD_STATE_NOT_SYNCED -> LossyDisk.of(disk, "hardstate", LossyDisk.Effect.SYNC);
      case NAMES_NOT_SYNCED -> LossyDisk.of(disk, "", LossyDisk.Effect.SYNC_OF_NAMES);
      case SNAPSHOT_NOT_SYNCED -> LossyDisk.of(disk, "snapshot-", LossyDisk.Effect.SYNC);
      case FAILED_SYNC_IGNORED -> LossyDisk.of(disk, "", LossyDisk.Effect.FAILURE_OF_SYNC);
      case REFUSED_WRITE_NOT_CUT -> LossyDisk.of(disk, "log-", LossyDisk.Effect.TRUNCATION);
      default -> disk;
    };
  }

  private static RestoredState with(RestoredState found, HardState hardState, List<Entry> entries) {
    return new RestoredState(
        hardState,
        found.snapshotIndex(),
        found.snapshotTerm(),
        found.snapshotBytes(),
        found.configuration(),
        entries);
  }
}
