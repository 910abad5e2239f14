package io.discovery.catalog;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies the commands of a restore.
 *
 * <p>Every restored entry counts as written at the index of {@link Command.RestoreEnd}. Its former
 * indexes belong to another history, perhaps that of another cluster, and the same number may
 * identify something else here. So the index of every topic rises, also that of removed entries. A
 * client that compares the index of an entry with the last one it has seen finds it changed, and a
 * compare-and-set with an index from before the restore never succeeds.
 *
 * <p>Cluster time continues from the later of the two states' times. The feature level remains that
 * of the cluster. The start of the leader's term remains as well: what the leader decides from its
 * own memory stays valid, but never applies to a restored session ({@link Command.SessionExpire}).
 * {@link RestoredLocks} contains the rules for locks, {@link RestoredAcls} those for ACLs.
 */
final class Restore {
  /** The year 9999. A later time is invalid, and would leave the clock no range to count. */
  private static final long LATEST_TIME_MILLIS = 253_402_300_799_999L;

  private static final Set<Topic> EVERYTHING = Set.of(new Topic.Everything());

  private Restore() {}

  static ApplyResult begin(Snapshot before, long index, long time, Command.RestoreBegin c) {
    return done(before.at(index, time).with(PendingRestore.begin(c.id())), Set.of());
  }

  static ApplyResult part(Snapshot before, long index, long time, Command.RestorePart c) {
    PendingRestore restoring = before.restoring();
    if (restoring == null || !restoring.id().equals(c.id())) {
      return refused(before.at(index, time), superseded());
    }
    if (c.number() != restoring.parts()) {
      return cancelled(
          before.at(index, time),
          "part %d of the state was expected, but part %d arrived: restore again"
              .formatted(restoring.parts(), c.number()));
    }
    PendingRestore next;
    try {
      next = restoring.plus(c.content());
    } catch (IllegalArgumentException e) {
      return cancelled(before.at(index, time), String.valueOf(e.getMessage()));
    }
    String why = next.hasHeader() ? incompatibility(next.partial(), before) : null;
    return why == null
        ? done(before.at(index, time).with(next), Set.of())
        : cancelled(before.at(index, time), why);
  }

  /**
   * Why this cluster cannot accept the state, according to the parts received so far; null if it
   * can.
   */
  private static @Nullable String incompatibility(Snapshot restored, Snapshot before) {
    if (restored.featureLevel() > before.featureLevel()) {
      return "the state is of feature level %d, this cluster is at level %d: start the version that saved the state, or a newer one, on all servers"
          .formatted(restored.featureLevel(), before.featureLevel());
    }
    if (restored.clusterTime() < 0 || restored.clusterTime() > LATEST_TIME_MILLIS) {
      return "the state has an invalid time: %d ms after 1970".formatted(restored.clusterTime());
    }
    if (restored.sessions().all().size() > Sessions.MAX_SESSIONS) {
      return "the state has more than %d sessions, the most that a cluster can have"
          .formatted(Sessions.MAX_SESSIONS);
    }
    return null;
  }

  static ApplyResult end(Snapshot before, long index, long time, Command.RestoreEnd c) {
    PendingRestore restoring = before.restoring();
    if (restoring == null || !restoring.id().equals(c.id())) {
      return refused(before.at(index, time), superseded());
    }
    if (c.parts() != restoring.parts() || !c.digest().equals(restoring.digest())) {
      return cancelled(
          before.at(index, time), "parts of the state are missing or damaged: restore again");
    }
    Snapshot restored;
    try {
      restored = restoring.complete();
    } catch (IllegalArgumentException e) {
      return cancelled(before.at(index, time), String.valueOf(e.getMessage()));
    }
    return done(replace(before.at(index, time), restored, c.endSessions()), EVERYTHING);
  }

  private static Snapshot replace(Snapshot before, Snapshot restored, boolean endSessions) {
    long index = before.index();
    long now = Math.max(before.clusterTime(), restored.clusterTime());
    RestoredLocks locks = new RestoredLocks(before, restored);
    SessionChange sessions =
        new SessionChange(
            before
                .at(index, now)
                .with((PendingRestore) null)
                .with(ReindexedState.at(index, restored.registry()))
                .with(restored.queries().restored(index, restored.sessions()))
                .with(RestoredAcls.at(index, before.acl(), restored.acl()))
                .with(
                    ReindexedState.at(index, locks.keys()),
                    ReindexedState.at(index, restored.sessions()),
                    locks.delays(now)));
    sessions.endAllInvalid();
    if (endSessions) {
      sessions.endAll();
    }
    Snapshot next = sessions.finish();
    return next.with(restored.git().restored(index, next.kv()));
  }

  private static String superseded() {
    return "another restore has begun since, or this one was cancelled: restore again";
  }

  private static ApplyResult done(Snapshot next, Set<Topic> changed) {
    return new ApplyResult(next, new Command.Result.Done(), changed);
  }

  private static ApplyResult cancelled(Snapshot next, String why) {
    return refused(next.with((PendingRestore) null), why);
  }

  private static ApplyResult refused(Snapshot next, String why) {
    return new ApplyResult(next, new Command.Result.Refused(why), Set.of());
  }
}
