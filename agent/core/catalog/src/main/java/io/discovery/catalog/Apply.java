package io.discovery.catalog;

import io.discovery.invariant.Invariant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Defines the effect of each command, as a pure function of (snapshot, index, cluster time,
 * command).
 */
public final class Apply {
  static final Command.Result DONE = new Command.Result.Done();
  static final Command.Result CONFLICT = new Command.Result.Conflict();

  private Apply() {}

  /**
   * Returns the snapshot after the command.
   *
   * @param index index of the command's log entry, greater than the snapshot's
   * @param clusterTime the time that the leader stamped on the command, ms since the epoch
   * @throws IllegalStateException if the cluster has not agreed on the command's feature level; the
   *     server must stop then
   */
  public static ApplyResult apply(Snapshot before, long index, long clusterTime, Command command) {
    return apply(before, index, clusterTime, command, FeatureLevel.since(command));
  }

  static ApplyResult apply(
      Snapshot before, long index, long clusterTime, Command command, int sinceLevel) {
    Invariant.check(index > before.index(), "entries are applied in order");
    FeatureLevel.check(sinceLevel, before, index);
    return withEdits(execute(before, index, Math.max(before.clusterTime(), clusterTime), command));
  }

  /** Notes the keys of Git sources that a command has edited, so that no scan has to find them. */
  private static ApplyResult withEdits(ApplyResult applied) {
    Snapshot next = applied.next();
    return next.git().sources().isEmpty()
        ? applied
        : new ApplyResult(
            next.with(next.git().compared(applied.changed(), next.kv())),
            applied.result(),
            applied.changed());
  }

  /** Executes a command, either by itself or as part of a transaction at the same index. */
  static ApplyResult execute(Snapshot before, long index, long time, Command command) {
    return switch (command) {
      case Command.Register c -> registry(before, index, time, change -> change.register(c));
      case Command.DeregisterNode c ->
          registry(before, index, time, change -> change.removeNode(c.node()));
      case Command.DeregisterService c ->
          registry(before, index, time, change -> change.removeService(c.node(), c.serviceId()));
      case Command.DeregisterCheck c ->
          registry(before, index, time, change -> change.removeCheck(c.node(), c.checkId()));
      case Command.UpdateCoordinate c ->
          new ApplyResult(
              before.at(index, time).with(before.registry().located(c.node(), c.coordinate())),
              DONE,
              Set.of());
      case Command.KvPut c -> put(before, index, time, c);
      case Command.KvDelete c -> delete(before, index, time, c);
      case Command.KvDeleteTree c -> {
        List<String> keys = new ArrayList<>();
        before.kv().below(c.prefix()).forEach(entry -> keys.add(entry.value().key()));
        yield deleted(before, index, time, keys);
      }
      case Command.SessionCreate c -> sessions(before.at(index, time), s -> s.create(c.session()));
      case Command.SessionDestroy c ->
          sessions(before.at(index, time), s -> s.destroy(c.session()));
      case Command.SessionExpire c -> sessions(before.at(index, time), s -> s.expire(c));
      case Command.KvAcquire c -> Locking.acquire(before.at(index, time), c);
      case Command.KvRelease c -> Locking.release(before.at(index, time), c);
      case Command.AutopilotSet c -> autopilot(before.at(index, time), c);
      case Command.GossipKeysSet c -> gossipKeys(before.at(index, time), c);
      case Command.Acl c -> AclChange.apply(before.at(index, time), c);
      case Command.Alert c -> AlertState.apply(before.at(index, time), c);
      case Command.Query c -> QueryChange.apply(before.at(index, time), c);
      case Command.Git c -> GitChange.apply(before.at(index, time), c);
      case Command.Transaction c -> TransactionApplier.apply(before.at(index, time), c);
      case Command.RestoreBegin c -> Restore.begin(before, index, time, c);
      case Command.RestorePart c -> Restore.part(before, index, time, c);
      case Command.RestoreEnd c -> Restore.end(before, index, time, c);
    };
  }

  /** Applies the entry without a command that starts a leader's term. */
  public static Snapshot skip(Snapshot before, long index) {
    return before
        .at(index, before.clusterTime())
        .withTermStart(index)
        .with(before.git().withoutStaged());
  }

  /** Applies an entry that sets the feature level of the cluster. */
  public static Snapshot configured(Snapshot before, long index, int featureLevel) {
    int level = Math.max(before.featureLevel(), featureLevel);
    return before.at(index, before.clusterTime()).withFeatureLevel(level);
  }

  private interface Step {
    Command.Result on(RegistryChange change);
  }

  private static ApplyResult registry(Snapshot before, long index, long time, Step step) {
    RegistryChange change = new RegistryChange(before.registry(), index, before.featureLevel());
    Command.Result result = step.on(change);
    if (result instanceof Command.Result.Refused) {
      return new ApplyResult(before.at(index, time), result, Set.of());
    }
    Set<Topic> changed = new HashSet<>(change.topics());
    SessionChange sessions = new SessionChange(before.at(index, time).with(change.finish()));
    sessions.endInvalid(changed);
    changed.addAll(sessions.topics());
    return new ApplyResult(sessions.finish(), result, changed);
  }

  private interface SessionStep {
    Command.Result on(SessionChange change);
  }

  private static ApplyResult sessions(Snapshot at, SessionStep step) {
    SessionChange change = new SessionChange(at);
    Command.Result result = step.on(change);
    return new ApplyResult(change.finish(), result, change.topics());
  }

  private static ApplyResult put(Snapshot before, long index, long time, Command.KvPut c) {
    Versioned<KvEntry> old = before.kv().find(c.key());
    if (casFails(c.cas(), old == null ? 0 : old.modifyIndex())) {
      return unchanged(before, index, time, CONFLICT);
    }
    String session = old == null ? "" : old.value().session();
    long lockIndex = old == null ? 0 : old.value().lockIndex();
    return Locking.stored(
        before.at(index, time), new KvEntry(c.key(), c.value(), c.flags(), lockIndex, session));
  }

  private static ApplyResult autopilot(Snapshot at, Command.AutopilotSet c) {
    Versioned<AutopilotSettings> old = at.autopilot();
    return casFails(c.cas(), old == null ? 0 : old.modifyIndex())
        ? new ApplyResult(at, CONFLICT, Set.of())
        : new ApplyResult(at.with(c.settings()), DONE, Set.of());
  }

  private static ApplyResult gossipKeys(Snapshot at, Command.GossipKeysSet c) {
    long version = at.gossipKeys().version();
    return version == c.expectedVersion() && c.keys().version() > version
        ? new ApplyResult(at.with(c.keys()), DONE, Set.of())
        : new ApplyResult(at, CONFLICT, Set.of());
  }

  private static ApplyResult delete(Snapshot before, long index, long time, Command.KvDelete c) {
    Versioned<KvEntry> old = before.kv().find(c.key());
    // Deleting an absent key succeeds even with an index to compare: the key is gone, as requested.
    if (old == null) {
      return unchanged(before, index, time, DONE);
    }
    if (casFails(c.cas(), old.modifyIndex())) {
      return unchanged(before, index, time, CONFLICT);
    }
    return deleted(before, index, time, List.of(c.key()));
  }

  private static ApplyResult deleted(Snapshot before, long index, long time, List<String> keys) {
    if (keys.isEmpty()) {
      return unchanged(before, index, time, DONE);
    }
    Set<Topic> changed = new HashSet<>();
    keys.forEach(key -> changed.add(new Topic.Key(key)));
    KvStore kv = before.kv().minus(keys, index);
    return new ApplyResult(before.at(index, time).with(kv), DONE, changed);
  }

  private static ApplyResult unchanged(Snapshot s, long index, long time, Command.Result result) {
    return new ApplyResult(s.at(index, time), result, Set.of());
  }

  private static boolean casFails(OptionalLong cas, long modifyIndex) {
    return cas.isPresent() && cas.getAsLong() != modifyIndex;
  }
}
