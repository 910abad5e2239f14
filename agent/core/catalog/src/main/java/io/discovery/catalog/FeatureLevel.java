package io.discovery.catalog;

import io.discovery.catalog.acl.AclChange;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.rolling.BudgetState;
import io.discovery.catalog.rolling.RestartBudget;
import io.discovery.catalog.rolling.Turn;
import java.util.List;

/**
 * The feature level determines which commands exist and which effect they have. It is agreed on by
 * the cluster and does not depend on the version of a single server. Every new command, and every
 * change of a command's effect in {@link Apply}, belongs to a feature level. The level is
 * replicated. It rises only once every voter supports it ({@code
 * io.discovery.raft.persistent.Configuration} contains the rule), so all servers change the effect
 * at the same log entry.
 *
 * <p>To change the effect of a command, add a level here, raise {@link #SUPPORTED}, and check
 * {@link Snapshot#featureLevel} in {@link Apply}.
 */
public final class FeatureLevel {
  /**
   * The highest level that this program can apply. 0: the first builds; 1: replicated autopilot
   * settings ({@link Command.AutopilotSet}); 2: coordinates of nodes without an agent ({@link
   * Command.UpdateCoordinate}); 3: transactions ({@link Command.Transaction}); 4: a restore may end
   * the restored sessions ({@link Command.RestoreEnd#endSessions}); 5: access control ({@link
   * Command.Acl}); 6: Git sources ({@link Command.Git}); 7: notifications ({@link Command.Alert});
   * 8: checks keep their {@link Check#externalDefinition}, prepared queries ({@link
   * Command.Query}); 9: templated policies of tokens and roles; transactions with {@link
   * Operation.Expected.PresenceOrEmpty}, or with more than {@link
   * Command.Transaction#BATCH_OPERATIONS} operations; 10: rolling restarts ({@link
   * Command.Rolling}); 11: external services ({@link Command.External}); 12: a restore may repeat a
   * part, and exceed 256 MiB; the budget for guarded changes ({@link RestartBudget}); incidents for
   * risks; reservations; 13: rollouts that begin on one machine; expected instances; silences; 14:
   * only a failed instance is exempt from the order of a rollout; the budget follows {@code
   * only_passing}; partial runs of Puppet; checks keep their {@link Check#decision}.
   */
  public static final int SUPPORTED = 14;

  /** The first level with access control. */
  public static final int ACCESS_CONTROL = 5;

  /** The first level with Git sources. */
  public static final int GIT = 6;

  /** The first level with notifications. */
  public static final int ALERTS = 7;

  /** The first level at which checks keep their {@link Check#externalDefinition}. */
  public static final int EXTERNAL_DEFINITIONS = 8;

  /** The first level with prepared queries. */
  public static final int QUERIES = 8;

  /** The first level at which tokens and roles can have templated policies. */
  public static final int TEMPLATED_POLICIES = 9;

  /** The first level with rolling restarts. */
  public static final int ROLLING = 10;

  /** The first level with external services. */
  public static final int EXTERNAL = 11;

  /** The first level at which a restore may repeat a part, and exceed 256 MiB. */
  public static final int LARGE_RESTORES = 12;

  /** The first level with {@link BudgetState}, {@link Turn.Run} and {@link Turn.Admission}. */
  public static final int GUARDED_CHANGES = 12;

  /** The first level with incidents for risks. */
  public static final int RISKS = 12;

  /** The first level at which policies reserve names of services. */
  public static final int RESERVATIONS = 12;

  /** The first level at which a rollout begins on one machine, and stops at a failed turn. */
  public static final int ROLLOUTS = 13;

  /** The first level with the record of expected instances. */
  public static final int EXPECTED = 13;

  /** The first level at which agents report Puppet's runs and lookups. */
  public static final int FLEET = 13;

  /** The first level at which agents report runs of a part of the catalog. */
  public static final int PARTIAL_RUNS = 14;

  /** The first level with silences, and with acknowledgements that end. */
  public static final int SILENCES = 13;

  /** The first level with incidents for the risks of features, such as a lost datacenter. */
  public static final int FEATURE_RISKS = 13;

  /**
   * The first level at which a node's health is marked as unknown; older leaders leave the mark.
   */
  public static final int UNKNOWN_HEALTH = 13;

  /** The first level at which checks keep their {@link Check#decision}. */
  public static final int DECISIONS = 14;

  /** The first level with {@link Command.Note}. */
  public static final int NOTES = 13;

  /** The first level at which maintenance and drains exempt no change from pauses and rollouts. */
  public static final int REPAIRS = 14;

  /** The first level at which the budget of turns follows {@code dns_config.only_passing}. */
  public static final int ONLY_PASSING = 14;

  private FeatureLevel() {}

  /** The lowest level at which the command may be proposed. */
  public static int since(Command command) {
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
      case Command.Transaction c -> since(c.operations());
      case Command.Acl c -> AclChange.since(c);
      case Command.GossipKeysSet _ -> ACCESS_CONTROL;
      case Command.Note _ -> NOTES;
      case Command.Git _ -> GIT;
      case Command.Alert c -> AlertCommands.since(c);
      case Command.Query _ -> QUERIES;
      case RollingCommands.Allow _, RollingCommands.Stop _ -> GUARDED_CHANGES;
      case RollingCommands.Accept _ -> ROLLOUTS;
      case Command.Rolling _ -> ROLLING;
      case Command.External _ -> EXTERNAL;
      case Command.Expected _ -> EXPECTED;
      case FleetCommands.ReportPuppet c when c.status().hasPartialRun() -> PARTIAL_RUNS;
      case Command.Fleet _ -> FLEET;
    };
  }

  private static int since(List<Operation> transaction) {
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
