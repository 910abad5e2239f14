package io.discovery.raft.bootstrap;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The durable state of a server about the forming of its cluster. It contains the server's id too,
 * so a server that loses its promise also loses its identity, and is another server.
 *
 * @param self id of the server, created at random with the data directory
 * @param cluster the cluster to which it belongs for ever; null if none yet
 * @param promise the plan that it has accepted and not withdrawn from. For a member of a cluster:
 *     the plan by which that was formed, or null if the server joined later
 * @param refused for each proposer the highest number of its plans that this server will never
 *     accept; it will accept no lower one either
 * @param replaces clusters from whose surviving logs an operator has recovered this one ({@link
 *     io.discovery.raft.recovery}); their servers learn of it and take no further part in them
 * @param replacedBy the cluster that was recovered from the surviving logs of this server's own
 *     cluster; the server takes part in none any more. Null if there is none, as far as it knows
 */
public record BootstrapState(
    UUID self,
    @Nullable UUID cluster,
    @Nullable BootstrapPlan promise,
    Map<UUID, Long> refused,
    Set<UUID> replaces,
    @Nullable UUID replacedBy) {
  /**
   * Proposers whose refused plans are stored. Each is a server of its own, so a larger number means
   * that servers are repeatedly started with empty data directories while the cluster forms.
   */
  public static final int MAX_REFUSED = 32;

  /**
   * Replaced clusters that are stored. After more recoveries no server of the first cluster is
   * left.
   */
  public static final int MAX_REPLACED = 8;

  private static final int FORMAT = 1;

  public BootstrapState {
    refused = Collections.unmodifiableMap(new TreeMap<>(refused));
    replaces = Collections.unmodifiableSet(new TreeSet<>(replaces));
    check(replaces.size() <= MAX_REPLACED, "it lists more than 8 replaced clusters");
    check(refused.size() <= MAX_REFUSED, "it lists refused plans of more than 32 servers");
    check(
        promise == null || promise.names(self),
        "the accepted plan to form a cluster does not include this server");
    check(
        cluster == null || promise == null || promise.cluster().equals(cluster),
        "this server belongs to one cluster, but has accepted a plan to form another");
  }

  /** The state of a server whose cluster was never recovered. */
  public BootstrapState(
      UUID self, @Nullable UUID cluster, @Nullable BootstrapPlan promise, Map<UUID, Long> refused) {
    this(self, cluster, promise, refused, Set.of(), null);
  }

  private static void check(boolean holds, String what) {
    if (!holds) {
      throw new IllegalArgumentException("invalid bootstrap state: " + what);
    }
  }

  /** The state of a new server. */
  public static BootstrapState fresh(UUID self) {
    return new BootstrapState(self, null, null, Map.of());
  }

  /** The state of a member without a record of how its cluster was formed. */
  public static BootstrapState member(UUID self, UUID cluster) {
    return new BootstrapState(self, cluster, null, Map.of());
  }

  /**
   * The state of the first server of a recovered cluster.
   *
   * @param from state of a server of the old cluster
   */
  public static BootstrapState rebuilt(UUID self, UUID cluster, BootstrapState from) {
    Set<UUID> replaces = new TreeSet<>();
    from.replaces().stream().limit(MAX_REPLACED - 1).forEach(replaces::add);
    UUID last = from.cluster();
    if (last != null) {
      replaces.add(last);
    }
    return new BootstrapState(self, cluster, null, Map.of(), replaces, null);
  }

  /** The highest number of the proposer's plans that was refused; 0 if none was. */
  long refused(UUID proposer) {
    return refused.getOrDefault(proposer, 0L);
  }

  /**
   * Whether a refusal of that proposer's plans could be stored, in addition to one of the current
   * promise.
   */
  boolean hasCapacityFor(UUID proposer) {
    BootstrapPlan current = promise;
    boolean kept = current == null || refused.containsKey(current.proposer());
    int used = refused.size() + (kept ? 0 : 1);
    return used < MAX_REFUSED
        || refused.containsKey(proposer)
        || (current != null && current.proposer().equals(proposer));
  }

  /** Whether no refusal of a further proposer can be stored. */
  boolean isFull() {
    return refused.size() == MAX_REFUSED;
  }

  /**
   * A copy that belongs to a cluster.
   *
   * @param replacing the clusters that this one replaces
   */
  BootstrapState belongingTo(UUID to, Set<UUID> replacing) {
    return new BootstrapState(self, to, promise, refused, replacing, null);
  }

  BootstrapState replacedBy(UUID successor) {
    return new BootstrapState(self, cluster, promise, refused, replaces, successor);
  }

  BootstrapState accepting(BootstrapPlan plan) {
    return new BootstrapState(self, cluster, plan, refused);
  }

  /** A copy without the promise, which records a refusal of the plan. */
  BootstrapState withdrawing(BootstrapPlan plan) {
    return new BootstrapState(self, cluster, null, refused)
        .refusing(plan.proposer(), plan.number());
  }

  BootstrapState refusing(UUID proposer, long number) {
    Map<UUID, Long> more = new TreeMap<>(refused);
    more.merge(proposer, number, Math::max);
    return new BootstrapState(self, cluster, promise, more);
  }

  /** Encodes it for the file: at most 3853 bytes. */
  public byte[] encode() {
    return BootstrapCodec.encode(this::write);
  }

  private void write(DataOutputStream out) throws IOException {
    out.writeByte(FORMAT);
    BootstrapCodec.put(out, self);
    BootstrapCodec.putOptional(out, cluster);
    BootstrapCodec.put(out, promise);
    BootstrapCodec.put(out, refused);
    if (!replaces.isEmpty() || replacedBy != null) {
      BootstrapCodec.put(out, replaces);
      BootstrapCodec.putOptional(out, replacedBy);
    }
  }

  /**
   * Decodes the result of {@link #encode}.
   *
   * @throws IllegalArgumentException if the bytes are invalid, or of a newer version
   */
  public static BootstrapState decode(byte[] bytes) {
    return BootstrapCodec.decode(bytes, FORMAT, "the bootstrap state", BootstrapState::read);
  }

  private static BootstrapState read(DataInputStream in) throws IOException {
    UUID self = BootstrapCodec.id(in);
    UUID cluster = BootstrapCodec.optionalId(in);
    BootstrapPlan promise = BootstrapCodec.plan(in);
    Map<UUID, Long> refused = BootstrapCodec.refused(in);
    return in.available() == 0
        ? new BootstrapState(self, cluster, promise, refused)
        : new BootstrapState(
            self, cluster, promise, refused, BootstrapCodec.ids(in), BootstrapCodec.optionalId(in));
  }
}
