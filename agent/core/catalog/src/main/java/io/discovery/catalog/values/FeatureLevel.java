package io.discovery.catalog.values;

/**
 * The feature level determines which commands exist and which effect they have. It is agreed on by
 * the cluster and does not depend on the version of a single server. Every new command, and every
 * change of a command's effect in {@code Apply}, belongs to a feature level. The level is
 * replicated. It rises only once every voter supports it ({@code
 * io.discovery.raft.persistent.Configuration} contains the rule), so all servers change the effect
 * at the same log entry.
 *
 * <p>To change the effect of a command, add a level here, raise {@link #SUPPORTED}, and check
 * {@code Snapshot.featureLevel} in {@code Apply}. These checks stay for all levels, because a
 * stored log can hold entries of each. A proposer checks no level: {@code ReplicatedCatalog}
 * refuses a command whose {@code RequiredLevel} the cluster lacks.
 */
public final class FeatureLevel {
  /**
   * The highest level that this program can apply. 0: the first builds; 1: replicated autopilot
   * settings ({@code Command.AutopilotSet}); 2: coordinates of nodes without an agent ({@code
   * Command.UpdateCoordinate}); 3: transactions ({@code Command.Transaction}); 4: a restore may end
   * the restored sessions ({@code Command.RestoreEnd.endSessions}); 5: access control ({@code
   * Command.Acl}); 6: Git sources ({@link GitCommands}); 7: notifications ({@link AlertCommands});
   * 8: checks keep their {@code Check.externalDefinition}, prepared queries ({@code
   * Command.Query}); 9: templated policies of tokens and roles; transactions with {@link
   * Operation.Expected.PresenceOrEmpty}, or with more than {@code
   * Command.Transaction.BATCH_OPERATIONS} operations; 10: rolling restarts ({@link
   * RollingCommands}); 11: external services ({@link ExternalCommands}); 12: a restore may repeat a
   * part, and exceed 256 MiB; the budget for guarded changes ({@link RestartBudget}); incidents for
   * risks; reservations; 13: rollouts that begin on one machine; expected instances; silences; 14:
   * only a failed instance is exempt from the order of a rollout; the budget follows {@code
   * only_passing}; partial runs of Puppet; checks keep their {@code Check.decision}; 15: the owners
   * of node names ({@code Command.OwnerSet}).
   */
  public static final int SUPPORTED = 15;

  /** The first level with access control. */
  public static final int ACCESS_CONTROL = 5;

  /** The first level with Git sources. */
  public static final int GIT = 6;

  /** The first level with notifications. */
  public static final int ALERTS = 7;

  /** The first level at which checks keep their {@code Check.externalDefinition}. */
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

  /** The first level at which checks keep their {@code Check.decision}. */
  public static final int DECISIONS = 14;

  /** The first level with {@code Command.Note}. */
  public static final int NOTES = 13;

  /** The first level at which maintenance and drains exempt no change from pauses and rollouts. */
  public static final int REPAIRS = 14;

  /** The first level at which the budget of turns follows {@code dns_config.only_passing}. */
  public static final int ONLY_PASSING = 14;

  /** The first level at which a reinstalled machine loses its turns. */
  public static final int REINSTALLATIONS = 14;

  /** The first level at which the stop of a registered node lasts until its agent is back. */
  public static final int STOPPED_SERVERS = 14;

  /** The first level at which a restore into another cluster brings the pauses of rollouts. */
  public static final int RESTORED_PAUSES = 14;

  /** The first level that records which certificate has which node name. */
  public static final int OWNERS = 15;

  /** The first level at which a cluster keeps its ACLs when it restores a snapshot of its own. */
  public static final int KEPT_ACLS = 15;

  /** The first level that limits the copies of an instance's tags in its checks. */
  public static final int LIMITED_TAGS = 15;

  private FeatureLevel() {}
}
