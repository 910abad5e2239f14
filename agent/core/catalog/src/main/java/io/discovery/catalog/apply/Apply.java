package io.discovery.catalog.apply;

import io.discovery.catalog.ApplyResult;
import io.discovery.catalog.AutopilotSettings;
import io.discovery.catalog.Command;
import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.change.AclChange;
import io.discovery.catalog.change.CascadingChange;
import io.discovery.catalog.change.KvChange;
import io.discovery.catalog.change.Locking;
import io.discovery.catalog.change.QueryChange;
import io.discovery.catalog.change.expected.ExpectedChange;
import io.discovery.catalog.values.Versioned;
import io.discovery.invariant.Invariant;

/**
 * Defines the effect of each command, as a pure function of (snapshot, index, cluster time,
 * command).
 */
public final class Apply {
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
    return apply(before, index, clusterTime, command, RequiredLevel.of(command));
  }

  static ApplyResult apply(
      Snapshot before, long index, long clusterTime, Command command, int sinceLevel) {
    Invariant.check(index > before.index(), "entries are applied in order");
    RequiredLevel.check(sinceLevel, before, index);
    long time = Math.max(before.clusterTime(), clusterTime);
    ApplyResult applied = ExpectedChange.follow(before, execute(before, index, time, command));
    applied = OwnerChange.follow(before, command, applied);
    for (Parts.Slot<?> each : before.parts().all()) {
      applied = each.part().follow(before, applied);
    }
    return applied;
  }

  /** Executes a command, either by itself or as part of a transaction at the same index. */
  private static ApplyResult execute(Snapshot before, long index, long time, Command command) {
    Snapshot at = before.at(index, time);
    for (Parts.Slot<?> each : at.parts().all()) {
      String refusal = each.part().refusal(at, command);
      if (refusal != null) {
        return ApplyResult.refused(at, refusal);
      }
    }
    return switch (command) {
      case Command.Register c -> CascadingChange.registry(at, change -> change.register(c));
      case Command.DeregisterNode c ->
          CascadingChange.registry(at, change -> change.removeNode(c.node()));
      case Command.DeregisterService c ->
          CascadingChange.registry(at, change -> change.removeService(c.node(), c.serviceId()));
      case Command.DeregisterCheck c ->
          CascadingChange.registry(at, change -> change.removeCheck(c.node(), c.checkId()));
      case Command.UpdateCoordinate c ->
          ApplyResult.done(at.with(at.registry().located(c.node(), c.coordinate())));
      case Command.KvPut c -> KvChange.put(at, c);
      case Command.KvDelete c -> KvChange.delete(at, c);
      case Command.KvDeleteTree c -> KvChange.deleteTree(at, c);
      case Command.SessionCreate c -> CascadingChange.sessions(at, s -> s.create(c.session()));
      case Command.SessionDestroy c -> CascadingChange.sessions(at, s -> s.destroy(c.session()));
      case Command.SessionExpire c -> CascadingChange.sessions(at, s -> s.expire(c));
      case Command.KvAcquire c -> Locking.acquire(at, c);
      case Command.KvRelease c -> Locking.release(at, c);
      case Command.AutopilotSet c -> autopilot(at, c);
      case Command.GossipKeysSet c -> gossipKeys(at, c);
      case Command.OwnerSet c -> OwnerChange.set(at, c);
      case Command.Note _ -> ApplyResult.done(at);
      case Command.Acl c -> AclChange.apply(at, c);
      case Command.OfPart c -> applyInPart(at, c);
      case Command.Query c -> QueryChange.apply(at, c);
      case Command.Expected c -> ExpectedChange.apply(at, c);
      case Command.Transaction c ->
          TransactionApplier.apply(at, c, (state, each) -> execute(state, index, time, each));
      case Command.RestoreBegin c -> Restore.begin(at, c);
      case Command.RestorePart c -> Restore.part(at, c);
      case Command.RestoreEnd c -> Restore.end(at, c);
    };
  }

  private static ApplyResult applyInPart(Snapshot at, Command.OfPart command) {
    for (Parts.Slot<?> each : at.parts().all()) {
      ApplyResult applied = each.part().apply(at, command);
      if (applied != null) {
        return applied;
      }
    }
    throw new IllegalStateException("no part applies a " + command.getClass().getName());
  }

  /** Applies the entry without a command that starts a leader's term. */
  public static Snapshot skip(Snapshot before, long index) {
    return before
        .at(index, before.clusterTime())
        .withTermStart(index)
        .with(before.parts().map(Parts.Slot::withoutPending));
  }

  /** Applies an entry that sets the feature level of the cluster. */
  public static Snapshot configured(Snapshot before, long index, int featureLevel) {
    int level = Math.max(before.featureLevel(), featureLevel);
    return before.at(index, before.clusterTime()).withFeatureLevel(level);
  }

  private static ApplyResult autopilot(Snapshot at, Command.AutopilotSet c) {
    Versioned<AutopilotSettings> old = at.autopilot();
    return Versioned.casFails(c.cas(), old == null ? 0 : old.modifyIndex())
        ? ApplyResult.conflict(at)
        : ApplyResult.done(at.with(c.settings()));
  }

  private static ApplyResult gossipKeys(Snapshot at, Command.GossipKeysSet c) {
    long version = at.gossipKeys().version();
    return version == c.expectedVersion() && c.keys().version() > version
        ? ApplyResult.done(at.with(c.keys()))
        : ApplyResult.conflict(at);
  }
}
