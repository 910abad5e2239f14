package io.discovery.catalog.apply;

import io.discovery.catalog.Command;
import io.discovery.catalog.Operation;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.change.AclChange;
import io.discovery.catalog.values.FeatureLevel;
import java.util.List;

/** The {@link FeatureLevel} that each command needs. */
public final class RequiredLevel {
  private RequiredLevel() {}

  /** The lowest level at which the command may be proposed. */
  public static int of(Command command) {
    return switch (command) {
      case Command.Register _,
          Command.DeregisterNode _,
          Command.DeregisterService _,
          Command.DeregisterCheck _,
          Command.KvPut _,
          Command.KvDelete _,
          Command.KvDeleteTree _,
          Command.SessionCreate _,
          Command.SessionDestroy _,
          Command.SessionExpire _,
          Command.KvAcquire _,
          Command.KvRelease _,
          Command.RestoreBegin _,
          Command.RestorePart _ ->
          0;
      case Command.RestoreEnd c -> c.endSessions() ? 4 : 0;
      case Command.AutopilotSet _ -> 1;
      case Command.UpdateCoordinate _ -> 2;
      case Command.Transaction c -> of(c.operations());
      case Command.Acl c -> AclChange.since(c);
      case Command.GossipKeysSet _ -> FeatureLevel.ACCESS_CONTROL;
      case Command.OwnerSet _ -> FeatureLevel.OWNERS;
      case Command.Note _ -> FeatureLevel.NOTES;
      case Command.OfPart c -> c.since();
      case Command.Query _ -> FeatureLevel.QUERIES;
      case Command.Expected _ -> FeatureLevel.EXPECTED;
    };
  }

  private static int of(List<Operation> transaction) {
    for (Operation each : transaction) {
      if (each.expected() instanceof Operation.Expected.PresenceOrEmpty) {
        return 9;
      }
    }
    return transaction.size() > Command.Transaction.BATCH_OPERATIONS ? 9 : 3;
  }

  /**
   * Stops a server before it applies an entry of a level that its cluster has not agreed on,
   * because other servers might interpret the entry differently.
   */
  static void check(int since, Snapshot before, long index) {
    if (since > before.featureLevel()) {
      throw new IllegalStateException(
          ("Raft log entry %d needs feature level %d, but the cluster is at level %d; the entry was"
               + " not applied, because other servers may not support it; run the same version of"
               + " discovery on all servers")
              .formatted(index, since, before.featureLevel()));
    }
  }
}
