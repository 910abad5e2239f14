package io.discovery.simulator;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.kv.KvEntry;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.sessions.LockDelays;
import io.discovery.catalog.sessions.Sessions;
import io.discovery.catalog.values.Versioned;
import io.discovery.raft.Message;
import io.discovery.raft.recovery.ClusterRecovery;
import io.discovery.raft.recovery.SurvivingServer;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.pcollections.PSortedMap;

/**
 * Bugs in reads, sessions, locks, restores and recoveries. Runs of {@link Kind#LOCKS} must detect
 * them.
 */
enum LockBug implements BugSeams {
  /**
   * A follower learns the index that a read requires, but does not wait until it has applied it.
   */
  FOLLOWER_READS_BEFORE_IT_HAS_APPLIED {
    @Override
    public Message received(Message message, long term) {
      return message instanceof Message.ReadIndexReply m
          ? new Message.ReadIndexReply(m.from(), m.to(), m.term(), m.ticket(), 1)
          : message;
    }
  },
  /** A session expires because an earlier leader requested it. */
  EXPIRY_BY_AN_EARLIER_LEADER {
    @Override
    public ApplyResult applied(Snapshot before, Command command, ApplyResult applied) {
      return command instanceof Command.SessionExpire expire
              && applied.result() instanceof Command.Result.Conflict
          ? Apply.apply(
              before,
              applied.next().index(),
              applied.next().clusterTime(),
              new Command.SessionDestroy(expire.session()))
          : applied;
    }
  },
  /** A restore ends the lock delay of earlier holders. */
  LOCK_DELAY_DROPPED_AT_RESTORE {
    @Override
    public ApplyResult applied(Snapshot before, Command command, ApplyResult applied) {
      Snapshot next = applied.next();
      return isRestored(command, applied)
          ? with(applied, next.kv(), next.sessions(), Snapshot.EMPTY.lockDelays())
          : applied;
    }
  },
  /** Restored sessions keep the indexes of the saved state. */
  SESSION_INDEX_GOES_BACK_AFTER_RESTORE {
    @Override
    public ApplyResult applied(Snapshot before, Command command, ApplyResult applied) {
      Snapshot next = applied.next();
      return isRestored(command, applied)
          ? with(applied, next.kv(), restoredState(before).sessions(), next.lockDelays())
          : applied;
    }
  },
  /** Restored locks keep the lock indexes of the saved state. */
  LOCK_INDEX_GOES_BACK_AFTER_RESTORE {
    @Override
    public ApplyResult applied(Snapshot before, Command command, ApplyResult applied) {
      if (!isRestored(command, applied)) {
        return applied;
      }
      Snapshot next = applied.next();
      PSortedMap<String, Versioned<KvEntry>> entries = next.kv().entries();
      for (Versioned<KvEntry> each : restoredState(before).kv().entries().values()) {
        String key = each.value().key();
        long index = next.index();
        entries = entries.plus(key, new Versioned<>(each.value(), index, index));
      }
      KvStore kv = new KvStore(entries, next.kv().held(), next.kv().deletionFloor());
      return with(applied, kv, next.sessions(), next.lockDelays());
    }
  },
  /** The recovery uses the longest of the surviving logs instead of the newest. */
  RECOVERED_FROM_THE_LONGEST_LOG {
    @Override
    public ClusterRecovery recovery(List<SurvivingServer> found) {
      ClusterRecovery recovery = ClusterRecovery.of(found);
      SurvivingServer longest =
          Collections.max(found, Comparator.comparingLong(SurvivingServer::lastIndex));
      return new ClusterRecovery(
          longest, recovery.term(), recovery.index(), recovery.missing(), recovery.lossless());
    }
  },
  /** The readable part of a damaged log counts as complete. */
  RECOVERY_IGNORES_DAMAGE {
    @Override
    public ClusterRecovery recovery(List<SurvivingServer> found) {
      return ClusterRecovery.of(found.stream().map(LockBug::whole).toList());
    }
  },
  /** A recovered cluster continues at the end of the surviving log. */
  RECOVERY_REUSES_INDEXES {
    @Override
    public ClusterRecovery recovery(List<SurvivingServer> found) {
      ClusterRecovery recovery = ClusterRecovery.of(found);
      long next = recovery.best().lastIndex() + 1;
      return new ClusterRecovery(
          recovery.best(), recovery.term(), next, recovery.missing(), recovery.lossless());
    }
  };

  private static SurvivingServer whole(SurvivingServer left) {
    return new SurvivingServer(
        left.place(),
        left.server(),
        left.cluster(),
        left.term(),
        left.lastTerm(),
        left.lastIndex(),
        left.members(),
        true);
  }

  private static boolean isRestored(Command command, ApplyResult applied) {
    return command instanceof Command.RestoreEnd && applied.result() instanceof Command.Result.Done;
  }

  private static Snapshot restoredState(Snapshot before) {
    PendingRestore restoring = before.restoring();
    return restoring == null ? Snapshot.EMPTY : restoring.partial();
  }

  private static ApplyResult with(
      ApplyResult applied, KvStore kv, Sessions sessions, LockDelays delays) {
    Snapshot next = applied.next().with(kv, sessions, delays);
    return new ApplyResult(next, applied.result(), applied.changed());
  }
}
