package io.discovery.catalog.apply;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.Command;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.change.QueryChange;
import io.discovery.catalog.change.SessionChange;
import io.discovery.catalog.codec.SnapshotCodec;
import io.discovery.catalog.codec.StateStream;
import io.discovery.catalog.kv.KvStore;
import io.discovery.catalog.sessions.Sessions;
import io.discovery.catalog.values.FeatureLevel;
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

  private static final String SUPERSEDED =
      "this restore was cancelled, or a newer one has begun; start the restore again";

  private Restore() {}

  static ApplyResult begin(Snapshot at, Command.RestoreBegin c) {
    return ApplyResult.done(at.with(PendingRestore.begin(c.id(), at.parts())));
  }

  static ApplyResult part(Snapshot at, Command.RestorePart c) {
    PendingRestore restoring = at.restoring();
    if (restoring == null || !restoring.id().equals(c.id())) {
      return ApplyResult.refused(at, SUPERSEDED);
    }
    // The sender repeats a part whose result it has not learned. The digest covers the content.
    if (at.featureLevel() >= FeatureLevel.LARGE_RESTORES
        && c.number() >= 0
        && c.number() < restoring.parts()) {
      return ApplyResult.done(at);
    }
    if (c.number() != restoring.parts()) {
      return cancelled(
          at,
          "part %d of the snapshot was expected, but part %d arrived; start the restore again"
              .formatted(restoring.parts(), c.number()));
    }
    PendingRestore next;
    try {
      next = plus(restoring, c.content(), at);
    } catch (IllegalArgumentException e) {
      return cancelled(at, String.valueOf(e.getMessage()));
    }
    String why = next.hasHeader() ? incompatibility(next.partial(), at) : null;
    return why == null ? ApplyResult.done(at.with(next)) : cancelled(at, why);
  }

  /**
   * Why this cluster cannot accept the state, according to the parts received so far; null if it
   * can.
   */
  private static @Nullable String incompatibility(Snapshot restored, Snapshot before) {
    if (restored.featureLevel() > before.featureLevel()) {
      return ("the snapshot needs feature level %d, but this cluster is at level %d; upgrade all"
              + " servers to the version of discovery that saved the snapshot, or a newer one")
          .formatted(restored.featureLevel(), before.featureLevel());
    }
    if (restored.clusterTime() < 0 || restored.clusterTime() > LATEST_TIME_MILLIS) {
      return "the snapshot has an invalid time: %d ms after 1970".formatted(restored.clusterTime());
    }
    if (restored.sessions().all().size() > Sessions.MAX_SESSIONS) {
      return "the snapshot has more than %d sessions, the most that a cluster can have"
          .formatted(Sessions.MAX_SESSIONS);
    }
    return null;
  }

  static ApplyResult end(Snapshot at, Command.RestoreEnd c) {
    PendingRestore restoring = at.restoring();
    if (restoring == null || !restoring.id().equals(c.id())) {
      return ApplyResult.refused(at, SUPERSEDED);
    }
    if (c.parts() != restoring.parts() || !c.digest().equals(restoring.digest())) {
      return cancelled(at, "parts of the snapshot are missing or damaged; start the restore again");
    }
    Snapshot restored;
    try {
      restored = complete(restoring);
    } catch (IllegalArgumentException e) {
      return cancelled(at, String.valueOf(e.getMessage()));
    }
    if (!hasEachEntryOnce(restoring)) {
      restored = restored.with(ReindexedState.derivedAnew(restored.registry()));
    }
    return ApplyResult.done(replace(at, restored, c.endSessions()), new Topic.Everything());
  }

  private static Snapshot replace(Snapshot before, Snapshot restored, boolean endSessions) {
    long index = before.index();
    long now = Math.max(before.clusterTime(), restored.clusterTime());
    // Since its own snapshot, the cluster may have deleted tokens and withdrawn permissions.
    boolean keepsAcls =
        before.featureLevel() >= FeatureLevel.KEPT_ACLS
            && !endSessions
            && before.acl().isBootstrapped();
    RestoredLocks locks = new RestoredLocks(before, restored);
    SessionChange sessions =
        new SessionChange(
            before
                .at(index, now)
                .with((PendingRestore) null)
                .with(ReindexedState.at(index, restored.registry()))
                .with(restored.queries().restored(index, restored.sessions()))
                .with(
                    restored
                        .expected()
                        .at(before.featureLevel() < FeatureLevel.EXPECTED ? 0 : index))
                .with(
                    keepsAcls ? before.acl() : RestoredAcls.at(index, before.acl(), restored.acl()))
                .with(
                    ReindexedState.at(index, locks.keys()),
                    ReindexedState.at(index, restored.sessions()),
                    locks.delays(now)));
    sessions.endAllInvalid();
    if (endSessions) {
      sessions.endAll();
    }
    Snapshot next =
        QueryChange.follow(ApplyResult.done(sessions.finish()), sessions.ended()).next();
    return next.with(
        next.parts().map(each -> each.restored(restored, next, /* foreign= */ endSessions)));
  }

  private static ApplyResult cancelled(Snapshot next, String why) {
    return ApplyResult.refused(next.with((PendingRestore) null), why);
  }

  /**
   * Adds a part.
   *
   * @throws IllegalArgumentException if the part cannot be decoded, or the state becomes too large
   */
  private static PendingRestore plus(PendingRestore restoring, byte[] part, Snapshot present) {
    long max =
        present.featureLevel() < FeatureLevel.LARGE_RESTORES
            ? PendingRestore.FORMER_MAX_BYTES
            : PendingRestore.MAX_BYTES;
    if (restoring.bytes() + part.length > max) {
      throw new IllegalArgumentException(
          "the data in the snapshot is larger than "
              + max
              + " bytes, the largest that can be restored"
              + (max < PendingRestore.MAX_BYTES ? " until all servers are upgraded" : ""));
    }
    StateStream.Decoder decoder = new StateStream.Decoder(restoring, present.kv());
    decoder.accept(part, 0, part.length);
    SnapshotCodec.Reader reader = decoder.reader();
    return new PendingRestore(
        restoring.id(),
        restoring.parts() + 1,
        restoring.bytes() + part.length,
        PendingRestore.digest(restoring.digest(), part),
        decoder.tail(),
        reader.seen(),
        reader.announced(),
        reader.partial());
  }

  /**
   * The restored state.
   *
   * @throws IllegalArgumentException if parts of it are missing
   */
  private static Snapshot complete(PendingRestore restoring) {
    return new StateStream.Decoder(restoring, KvStore.EMPTY).finish();
  }

  /**
   * Whether each entry has arrived exactly once, as in every state that a server has saved. Only
   * then are the indexes of services and addresses, which grow with each record, certainly right.
   */
  private static boolean hasEachEntryOnce(PendingRestore restoring) {
    return restoring.records() == SnapshotCodec.afterHeader(restoring.partial())
        && restoring.partial().registry().services().values().stream()
            .allMatch(each -> each.index() > 0);
  }
}
