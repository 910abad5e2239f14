package io.discovery.catalog;

import io.discovery.catalog.acl.AclGrants;
import io.discovery.catalog.acl.AclPolicy;
import io.discovery.catalog.acl.AclRole;
import io.discovery.catalog.acl.AclState;
import io.discovery.catalog.acl.AclToken;
import io.discovery.catalog.queries.QueryState;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeCoordinate;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.catalog.wire.Entry;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * All commands that can change the catalog. They are replicated as {@code Entry} of {@code
 * catalog.proto}; only {@code Apply} defines their effects.
 */
public sealed interface Command {
  /**
   * Registers a node, and services and checks on it. An existing entry is replaced if it differs.
   *
   * @param node the node; if it exists and {@code keepNode} is set, only its name is used
   * @param keepNode whether to keep the address and meta of an existing node
   */
  record Register(Node node, boolean keepNode, List<Service> services, List<Check> checks)
      implements Command {
    public Register {
      services = List.copyOf(services);
      checks = List.copyOf(checks);
    }
  }

  /** Removes a node with its services and checks. */
  record DeregisterNode(String node) implements Command {}

  /**
   * Stores the network coordinate of a node that has no agent to report one. Has no effect if the
   * node does not exist. Coordinates change all the time and only affect the order of results, so
   * no topic changes.
   */
  record UpdateCoordinate(String node, NodeCoordinate coordinate) implements Command {}

  /** Removes a service instance and its checks. */
  record DeregisterService(String node, String serviceId) implements Command {}

  /** Removes one check. */
  record DeregisterCheck(String node, String checkId) implements Command {}

  /**
   * Stores a value.
   *
   * @param cas if present, the key's modify index must equal it (0: the key must be absent)
   */
  record KvPut(String key, byte[] value, long flags, OptionalLong cas) implements Command {
    @Override
    public boolean equals(Object other) {
      return other instanceof KvPut that
          && key.equals(that.key)
          && Arrays.equals(value, that.value)
          && flags == that.flags
          && cas.equals(that.cas);
    }

    @Override
    public int hashCode() {
      return 31 * key.hashCode() + Arrays.hashCode(value);
    }
  }

  /** Deletes one key. {@code cas}, if present, must equal its modify index. */
  record KvDelete(String key, OptionalLong cas) implements Command {}

  /** Deletes all keys that begin with the prefix. */
  record KvDeleteTree(String prefix) implements Command {}

  /**
   * Creates a session on a registered node. Its checks must exist and must not be critical.
   *
   * @param session its id must never have been used before
   */
  record SessionCreate(Session session) implements Command {}

  /**
   * Ends a session. Its keys are released or deleted, depending on its {@link Session.Behavior}.
   */
  record SessionDestroy(String session) implements Command {}

  /**
   * Ends a session that was not renewed in time. Renewals exist only in the leader's memory. So the
   * command has no effect once another leader's term has started, because that leader gives every
   * session its full time again. Nor does it end a session that a restore has created under the
   * same id.
   *
   * @param created create index of the session that was not renewed
   * @param termStart {@link Snapshot#termStart} of the leader that proposes the command
   */
  record SessionExpire(String session, long created, long termStart) implements Command {}

  /**
   * Stores a value and locks the key for the session. Requires that no other session holds the key,
   * and that no lock delay is in progress.
   */
  record KvAcquire(String key, byte[] value, long flags, String session) implements Command {
    @Override
    public boolean equals(Object other) {
      return other instanceof KvAcquire that
          && key.equals(that.key)
          && Arrays.equals(value, that.value)
          && flags == that.flags
          && session.equals(that.session);
    }

    @Override
    public int hashCode() {
      return 31 * key.hashCode() + Arrays.hashCode(value);
    }
  }

  /** Stores a value and unlocks the key. Requires that the session holds it. */
  record KvRelease(String key, byte[] value, long flags, String session) implements Command {
    @Override
    public boolean equals(Object other) {
      return other instanceof KvRelease that
          && key.equals(that.key)
          && Arrays.equals(value, that.value)
          && flags == that.flags
          && session.equals(that.session);
    }

    @Override
    public int hashCode() {
      return 31 * key.hashCode() + Arrays.hashCode(value);
    }
  }

  /**
   * Begins a restore, which replaces the whole state. The new state is sent in parts, because it
   * does not fit into one log entry. Readers see none of it before {@link RestoreEnd}. An earlier
   * restore that is still in progress is cancelled.
   *
   * @param id unique id of this restore
   */
  record RestoreBegin(String id) implements Command {}

  /**
   * Adds the next part of the state.
   *
   * @param number consecutive, from 0 on
   * @param content bytes of the state in the format of {@code StateStream}, split at any position;
   *     never changed after construction
   */
  record RestorePart(String id, long number, byte[] content) implements Command {
    @Override
    public boolean equals(Object other) {
      return other instanceof RestorePart that
          && id.equals(that.id)
          && number == that.number
          && Arrays.equals(content, that.content);
    }

    @Override
    public int hashCode() {
      return 31 * id.hashCode() + Arrays.hashCode(content);
    }
  }

  /**
   * Replaces the state by the restored one if that is complete. Otherwise nothing changes.
   *
   * @param parts number of parts
   * @param digest digest of all parts ({@link PendingRestore#digest})
   * @param endSessions whether the restored sessions end at once, because their clients hold them
   *     in the cluster that the state comes from, and not in this one
   */
  record RestoreEnd(String id, long parts, String digest, boolean endSessions) implements Command {
    /** A restore that keeps its sessions. */
    public RestoreEnd(String id, long parts, String digest) {
      this(id, parts, digest, /* endSessions= */ false);
    }
  }

  /**
   * Sets how the leader manages the servers.
   *
   * @param cas if present, the index of the last change of the settings must equal it (0: never
   *     set)
   */
  record AutopilotSet(AutopilotSettings settings, OptionalLong cas) implements Command {}

  /** Replaces the gossip keys if they still have that version. Only servers may submit it. */
  record GossipKeysSet(long expectedVersion, GossipKeys keys) implements Command {}

  /**
   * Gives a node name to a certificate. Only servers may submit it.
   *
   * @param expected the folded certname that has the name now, or empty; else there is a conflict
   */
  record OwnerSet(String node, String expected, String certname, boolean server)
      implements Command {}

  /**
   * Records something for the timeline that no other command shows. It changes no state. Only
   * servers may submit it.
   *
   * @param termStart for an election, {@link Snapshot#termStart} of that leader; otherwise 0
   */
  record Note(String action, String node, long termStart) implements Command {
    public static final String ELECTED = "leader.elected";
    public static final String TRANSFER = "leader.transfer";
    public static final String REMOVE_PEER = "server.remove";
    public static final String FORCE_LEAVE = "node.force_leave";
  }

  /** Applies several operations as a whole: either all of them take effect, or none. */
  record Transaction(List<Operation> operations) implements Command {
    /**
     * Most operations in one transaction, as in today's Consul. Each operation may scan all keys.
     */
    public static final int MAX_OPERATIONS = 128;

    /** Most operations that every feature level takes, for writers that form batches. */
    public static final int BATCH_OPERATIONS = 64;

    public Transaction {
      operations = List.copyOf(operations);
    }
  }

  /** A change of the state of a {@link Part}. */
  non-sealed interface OfPart extends Command {
    /** The lowest {@link FeatureLevel} at which it may be proposed. */
    int since();

    /** Sets the field of its part. */
    void encode(Entry.Builder entry);

    /**
     * Whether it enlarges the state that {@code state_max_mb} limits. Most parts have own limits.
     */
    default boolean grows(Snapshot state) {
      return false;
    }
  }

  /** A change of {@link QueryState}. Only servers may submit it. */
  sealed interface Query extends Command
      permits QueryCommands.Create,
          QueryCommands.Update,
          QueryCommands.Delete,
          QueryCommands.Declare {}

  /** A change of which instances are expected. */
  sealed interface Expected extends Command
      permits ExpectedCommands.Declare,
          ExpectedCommands.Leave,
          ExpectedCommands.Retire,
          ExpectedCommands.EndMaintenance,
          ExpectedCommands.Expire {}

  /** A change of {@link AclState}. No such command contains a secret. */
  sealed interface Acl extends Command {
    /** The grants that it stores. */
    default AclGrants storedGrants() {
      return switch (this) {
        case AclBootstrap c -> c.token().grants();
        case TokenCreate c -> c.token().grants();
        case TokenUpdate c -> c.grants();
        case RoleSet c -> c.role().grants();
        case TokenDelete _, PolicySet _, PolicyDelete _, RoleDelete _, DeclarePolicies _ ->
            AclGrants.NONE;
      };
    }
  }

  /**
   * Creates the management token of a server's configuration, unless a token has this secret, and
   * ends bootstrapping.
   *
   * @param now ms since the epoch
   */
  static Acl initialManagement(String accessorId, String secret, long now) {
    return new AclBootstrap(
        AclToken.management(accessorId, secret, "Initial Management Token", now), true);
  }

  /**
   * Creates a management token and ends bootstrapping.
   *
   * @param configured see {@link #initialManagement}; if false, the result is a conflict once
   *     bootstrapping has ended
   */
  record AclBootstrap(AclToken token, boolean configured) implements Acl {}

  /** Creates a token, and removes those that had expired at its creation time. */
  record TokenCreate(AclToken token) implements Acl {}

  /** Changes an existing token. */
  record TokenUpdate(String accessorId, String description, AclGrants grants) implements Acl {}

  /** Deletes a token if it exists. */
  record TokenDelete(String accessorId) implements Acl {}

  /** Creates a policy, or replaces an existing one that is not from a file. */
  record PolicySet(AclPolicy policy, boolean create) implements Acl {}

  /**
   * Deletes a policy if it exists. One from a file returns when a server declares a change of it.
   */
  record PolicyDelete(String id) implements Acl {}

  /** Creates a role, or replaces an existing one. */
  record RoleSet(AclRole role, boolean create) implements Acl {}

  /** Deletes a role if it exists. */
  record RoleDelete(String id) implements Acl {}

  /**
   * Declares all policies in the files of one server. Only the differences from that server's
   * previous declaration are applied. So a change on any server takes effect at once, and servers
   * with older files do not undo it.
   *
   * @param brokenFiles files whose previous policies stay as they are
   */
  record DeclarePolicies(String server, List<AclPolicy> policies, List<String> brokenFiles)
      implements Acl {
    public DeclarePolicies {
      policies = List.copyOf(policies);
      brokenFiles = List.copyOf(brokenFiles);
    }

    /** Whether the command would change nothing. */
    public boolean isDeclaredIn(AclState state) {
      return declarationAfter(state).equals(state.declaredBy(server));
    }

    /** The server's declaration after the command, in the order of ids. */
    public List<AclPolicy> declarationAfter(AclState state) {
      Set<String> broken = new HashSet<>(brokenFiles);
      Map<String, AclPolicy> next = new TreeMap<>();
      state.declaredBy(server).stream()
          .filter(each -> broken.contains(each.file()))
          .forEach(each -> next.put(each.id(), each));
      policies.forEach(each -> next.put(each.id(), each));
      return List.copyOf(next.values());
    }
  }

  /** The result of a command, for its caller. */
  sealed interface Result {
    Result DONE = new Done();
    Result CONFLICT = new Conflict();

    /**
     * The command took effect, or there was nothing to do.
     *
     * @param found entries that a transaction has read or written, in the order of its operations
     */
    record Done(List<Operation.Found> found) implements Result {
      public Done {
        found = List.copyOf(found);
      }

      /** The result of a command that returns no entries. */
      public Done() {
        this(List.of());
      }
    }

    /**
     * Nothing changed: a compare-and-set found another index, a lock found another holder or a lock
     * delay, or an expiry was proposed by an earlier leader.
     *
     * @param faults the failed operations of a transaction
     */
    record Conflict(List<Operation.Fault> faults) implements Result {
      public Conflict {
        faults = List.copyOf(faults);
      }

      /** A conflict without details. */
      public Conflict() {
        this(List.of());
      }
    }

    /** The command is invalid in this state; nothing changed. */
    record Refused(RefusalCode code, String why) implements Result {
      /** A refusal that no caller tells from others. */
      public Refused(String why) {
        this(RefusalCode.OTHER, why);
      }
    }
  }
}
