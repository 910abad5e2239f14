package io.discovery.catalog.apply;

import io.discovery.catalog.Command;
import io.discovery.catalog.Operation;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.StateSize;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.EntrySize;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.SerfHealth;
import io.discovery.catalog.values.Versioned;
import io.discovery.invariant.Invariant;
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
 * @param heapBytes memory of this server, which limits a restore
 */
public record StateSizeLimit(long bytes, long heapBytes) {
  /** No limit, for agents that only read. */
  public static final StateSizeLimit NONE = new StateSizeLimit(Long.MAX_VALUE);

  private static final int MIB = 1 << 20;

  /**
   * Commands that help to reduce a full state, and updates, may exceed the limit by an eighth of
   * it.
   */
  private static final int RESERVE_SHARE = 8;

  /** Beyond that reserve, a sixteenth of the limit is only for nodes, services and checks. */
  private static final int REGISTRY_SHARE = 16;

  private static final int SMALL_BYTES = 1024;

  /** Longest output of a check that an agent or a runner reports, characters. */
  private static final int OUTPUT_CHARACTERS = 8192;

  /** Heap that a server needs besides its states, such as for the newest entries of the log. */
  static final long WORKING_BYTES = 32L * MIB;

  /** A limit on a server with unlimited memory. */
  public StateSizeLimit(long bytes) {
    this(bytes, Long.MAX_VALUE);
  }

  /** Returns why a command must not be proposed, as a message for operators; null if it may be. */
  public @Nullable String refusal(Command command, Snapshot state, StateSize size) {
    if (command instanceof Command.RestorePart) {
      return restoreRefusal(state.restoring(), size);
    }
    long excess = size.total() - bytes;
    if (excess < 0
        || !grows(command, state)
        || (excess < bytes / RESERVE_SHARE && mayUseReserve(command, state))
        || (command instanceof Command.Register && hasRoomForRegistry(size))) {
      return null;
    }
    return ("write refused: the state of the cluster takes %d MiB, and state_max_mb allows %d MiB."
            + " Usage: keys and values %d MiB; nodes, services and checks %d MiB; sessions %d"
            + " MiB; ACLs %d MiB. Delete unused entries, or raise state_max_mb on all servers."
            + " Deletions and health updates are still accepted")
        .formatted(
            size.total() / MIB,
            bytes / MIB,
            size.keys() / MIB,
            size.registry() / MIB,
            size.sessions() / MIB,
            size.acls() / MIB);
  }

  /**
   * A machine that boots must get back into DNS, even if keys or sessions have filled the state.
   */
  private boolean hasRoomForRegistry(StateSize size) {
    return size.registry() < bytes
        && size.total() - bytes < bytes / RESERVE_SHARE + bytes / REGISTRY_SHARE;
  }

  /**
   * A restored state may take half the heap, or more if the limit and its reserve allow more. Until
   * the restore ends, it and the present state must leave a fifth of the heap free, and at least
   * {@link #WORKING_BYTES}. A small state is always accepted, because operators can reduce the
   * state by a restore.
   */
  private @Nullable String restoreRefusal(@Nullable PendingRestore restoring, StateSize size) {
    long alone = Math.max(heapBytes / 2, Math.min(bytes, heapBytes) / 4 * 5);
    long usable = heapBytes - Math.max(heapBytes / 5, WORKING_BYTES);
    long room = Math.max(heapBytes / 8, Math.min(alone, usable - size.total()));
    if (restoring == null || StateSize.bytes(restoring) <= room) {
      return null;
    }
    return ("restore refused: the snapshot needs more memory than the leader can spare (%d MiB; its"
            + " heap is %d MiB, and the current data takes %d MiB); raise -Xmx in"
            + " DISCOVERY_JAVA_OPTS on all servers")
        .formatted(room / MIB, heapBytes / MIB, size.total() / MIB);
  }

  /**
   * Tokens, sessions and small locks, with which operators and programs coordinate, also to reduce
   * the state; and updates of registered entries, with which agents also report their health.
   */
  private static boolean mayUseReserve(Command command, Snapshot state) {
    return switch (command) {
      case Command.SessionCreate _, Command.Acl _ -> true;
      case Command.KvAcquire c -> c.value().length <= SMALL_BYTES;
      case Command.KvRelease c -> c.value().length <= SMALL_BYTES;
      case Command.Register c -> isUpdate(c, state);
      case Command.Transaction c ->
          c.operations().stream()
              .map(Operation::change)
              .allMatch(it -> it == null || !grows(it, state) || mayUseReserve(it, state));
      default -> false;
    };
  }

  private static boolean grows(Command command, Snapshot state) {
    return switch (command) {
      case Command.KvPut c -> state.kv().growsBy(c.key(), c.value());
      case Command.KvAcquire c -> state.kv().growsBy(c.key(), c.value());
      case Command.KvRelease c ->
          state.kv().find(c.key()) != null && state.kv().growsBy(c.key(), c.value());
      case Command.Register c -> !isUpdate(c, state) || enlarges(c, state);
      case Command.SessionCreate _, Command.TokenCreate _ -> true;
      case Command.PolicySet c -> c.create();
      case Command.RoleSet c -> c.create();
      // A full state must not prevent revoking access. AclLimits bounds these commands.
      case Command.Acl _ -> false;
      case Command.OfPart c -> c.grows(state);
      // Prepared queries and absences have limits of their own.
      case Command.Query _, Command.Expected _ -> false;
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
          Command.SessionDestroy _,
          Command.SessionExpire _,
          Command.AutopilotSet _,
          Command.GossipKeysSet _,
          Command.OwnerSet _,
          Command.Note _,
          Command.UpdateCoordinate _ ->
          false;
    };
  }

  /** Whether an update makes an entry larger by more than the output of a check. */
  private static boolean enlarges(Command.Register c, Snapshot state) {
    NodeEntry on = Invariant.present(state.registry().findNode(c.node().name()), "updated node");
    return (!c.keepNode() && isLarger(c.node(), on.node()))
        || c.services().stream().anyMatch(each -> isLarger(each, on.services().get(each.id())))
        || c.checks().stream()
            .anyMatch(
                each -> isLarger(each, on.checks().get(each.id())) && !SerfHealth.isState(each));
  }

  private static boolean isLarger(Object value, @Nullable Versioned<?> old) {
    return old == null || withoutOutput(value) > withoutOutput(old.value());
  }

  private static long withoutOutput(Object value) {
    int output = value instanceof Check check ? check.output().length() : 0;
    return EntrySize.content(value) - Math.min(output, OUTPUT_CHARACTERS);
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
