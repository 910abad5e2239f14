package io.discovery.catalog;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Limits the size of the state. The limit is checked before a command is proposed: once a command
 * is in the log it is applied, whatever memory the servers have. Commands that reduce the state, or
 * that update the health of registered entries, are never refused. So a full catalog still has the
 * current health.
 *
 * @param bytes limit for {@link StateSize#total}
 */
public record StateSizeLimit(long bytes) {
  /** No limit, for agents that only read. */
  public static final StateSizeLimit NONE = new StateSizeLimit(Long.MAX_VALUE);

  private static final int MIB = 1 << 20;

  /** Commands that help to reduce a full state may exceed the limit by an eighth of it. */
  private static final int RESERVE_SHARE = 8;

  private static final int SMALL_BYTES = 1024;

  /** Returns why a command must not be proposed, as a message for operators; null if it may be. */
  public @Nullable String refusal(Command command, Snapshot state, StateSize size) {
    long reserve = helpsToReduce(command) ? bytes / RESERVE_SHARE : 0;
    if (size.total() - bytes < reserve || !grows(command, state)) {
      return null;
    }
    return ("write refused: the state of the cluster takes %d MiB, and state_max_mb allows %d: keys"
            + " and values %d MiB, nodes, services and checks %d MiB, sessions %d MiB,"
            + " ACLs %d MiB; delete"
            + " unused entries, or raise state_max_mb on all servers. Deletions and updates of the"
            + " health are still accepted")
        .formatted(
            size.total() / MIB,
            bytes / MIB,
            size.keys() / MIB,
            size.registry() / MIB,
            size.sessions() / MIB,
            size.acls() / MIB);
  }

  /**
   * Tokens, sessions and small locks, with which operators and programs coordinate, also to reduce
   * the state.
   */
  private static boolean helpsToReduce(Command command) {
    return command instanceof Command.SessionCreate
        || command instanceof Command.Acl
        || (command instanceof Command.KvAcquire lock && lock.value().length <= SMALL_BYTES);
  }

  private static boolean grows(Command command, Snapshot state) {
    return switch (command) {
      case Command.KvPut c -> isLarger(c.key(), c.value(), state);
      case Command.KvAcquire c -> isLarger(c.key(), c.value(), state);
      case Command.Register c -> !isUpdate(c, state);
      case Command.SessionCreate _, Command.TokenCreate _ -> true;
      case Command.PolicySet c -> c.create();
      case Command.RoleSet c -> c.create();
      // A full state must not prevent revoking access. AclLimits bounds these commands.
      case Command.Acl _ -> false;
      case GitCommands.Stage c ->
          c.changes().stream()
              .anyMatch(each -> each.value() != null && isLarger(each.key(), each.value(), state));
      case Command.Git _ -> false;
      // A full state must not prevent notifications. They have limits of their own.
      case Command.Alert _ -> false;
      // Prepared queries, turns and external services have limits of their own.
      case Command.Query _, Command.Rolling _, Command.External _ -> false;
      case Command.Transaction c ->
          c.operations().stream()
              .map(Operation::change)
              .anyMatch(change -> change != null && grows(change, state));
      // Operators can reduce the state by a restore, which has a limit of its own.
      case Command.RestoreBegin _, Command.RestorePart _, Command.RestoreEnd _ -> false;
      case Command.DeregisterNode _,
          Command.DeregisterService _,
          Command.DeregisterCheck _,
          Command.KvDelete _,
          Command.KvDeleteTree _,
          Command.KvRelease _,
          Command.SessionDestroy _,
          Command.SessionExpire _,
          Command.AutopilotSet _,
          Command.GossipKeysSet _,
          Command.UpdateCoordinate _ ->
          false;
    };
  }

  private static boolean isLarger(String key, byte[] value, Snapshot state) {
    Versioned<KvEntry> old = state.kv().find(key);
    return old == null || value.length > old.value().value().length;
  }

  /** Whether the command only updates services and checks that are registered already. */
  private static boolean isUpdate(Command.Register c, Snapshot state) {
    NodeEntry node = state.registry().findNode(c.node().name());
    if (node == null) {
      return false;
    }
    Set<String> services = new HashSet<>();
    c.services().forEach(each -> services.add(each.id()));
    Set<String> checks = new HashSet<>();
    c.checks().forEach(each -> checks.add(each.id()));
    return node.services().keySet().containsAll(services)
        && node.checks().keySet().containsAll(checks);
  }
}
