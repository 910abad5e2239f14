package io.discovery.raft.bootstrap;

import io.discovery.raft.persistent.Configuration;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The message between servers, used as query and as answer. It contains the sender's identity and
 * its durable promise and refusals. Its content never becomes false, because acceptances and
 * refusals are final. So it may arrive late, twice, or through other servers.
 *
 * @param self id of the sender
 * @param run random number of its process: distinguishes a copy of a data directory from the
 *     original
 * @param address where other servers reach it
 * @param expect number of servers with which it forms a cluster; 0 if it only joins one
 * @param cluster {@link BootstrapState#cluster}
 * @param promise {@link BootstrapState#promise}
 * @param refused {@link BootstrapState#refused}
 * @param promised other servers that are known to have accepted {@code promise}
 * @param replaces {@link BootstrapState#replaces}
 */
public record PeerStatus(
    UUID self,
    long run,
    String address,
    String datacenter,
    int expect,
    @Nullable UUID cluster,
    @Nullable BootstrapPlan promise,
    Map<UUID, Long> refused,
    Set<UUID> promised,
    Set<UUID> replaces) {
  /**
   * Bound of an encoded message, bytes; the longest has nine addresses of 300 bytes and 32
   * refusals.
   */
  public static final int MAX_BYTES = 8192;

  private static final int FORMAT = 1;

  public PeerStatus {
    refused = Collections.unmodifiableMap(new TreeMap<>(refused));
    promised = Collections.unmodifiableSet(new TreeSet<>(promised));
    replaces = Collections.unmodifiableSet(new TreeSet<>(replaces));
    check(BootstrapPlan.isAddress(address), "an address of 1 to 300 bytes");
    check(datacenter.length() <= Settings.MAX_DATACENTER, "a datacenter of at most 100 characters");
    check(expect >= 0 && expect <= Configuration.MAX_VOTERS, "0 to 9 expected servers");
    check(refused.size() <= BootstrapState.MAX_REFUSED, "at most 32 proposers refused");
    check(promised.size() <= Configuration.MAX_VOTERS, "at most 9 that promised");
    check(replaces.size() <= BootstrapState.MAX_REPLACED, "at most 8 clusters replaced");
  }

  /** The status of a server whose cluster replaces no other one. */
  public PeerStatus(
      UUID self,
      long run,
      String address,
      String datacenter,
      int expect,
      @Nullable UUID cluster,
      @Nullable BootstrapPlan promise,
      Map<UUID, Long> refused,
      Set<UUID> promised) {
    this(self, run, address, datacenter, expect, cluster, promise, refused, promised, Set.of());
  }

  private static void check(boolean holds, String what) {
    if (!holds) {
      throw new IllegalArgumentException("a peer status must have " + what);
    }
  }

  /**
   * Whether this shows that the sender, a member, refuses the plan: it never accepted it and never
   * will, or the plan had failed.
   */
  boolean refuses(BootstrapPlan plan) {
    if (!plan.names(self)) {
      return false;
    }
    if (cluster != null) {
      return !cluster.equals(plan.cluster());
    }
    return !plan.equals(promise) && refused.getOrDefault(plan.proposer(), 0L) >= plan.number();
  }

  /**
   * Whether this shows that the plan has failed: a member refuses it, or its proposer has withdrawn
   * it.
   */
  boolean showsFailed(BootstrapPlan plan) {
    return refuses(plan) || (promise != null && promise.supersedes(plan));
  }

  /** Whether this shows that all members have accepted the plan. */
  boolean showsFormed(BootstrapPlan plan) {
    return plan.cluster().equals(cluster);
  }

  /** Adds the members that this shows to have accepted the plan. */
  void collectAcceptances(BootstrapPlan plan, Collection<UUID> accepted) {
    if (plan.equals(promise)) {
      accepted.add(self);
      accepted.add(plan.proposer());
      accepted.addAll(promised);
    }
  }

  /** Encodes it for the network. */
  public byte[] encode() {
    return BootstrapCodec.encode(this::write);
  }

  private void write(DataOutputStream out) throws IOException {
    out.writeByte(FORMAT);
    BootstrapCodec.put(out, self);
    out.writeLong(run);
    out.writeUTF(address);
    out.writeUTF(datacenter);
    out.writeByte(expect);
    BootstrapCodec.putOptional(out, cluster);
    BootstrapCodec.put(out, promise);
    BootstrapCodec.put(out, refused);
    BootstrapCodec.put(out, promised);
    if (!replaces.isEmpty()) {
      BootstrapCodec.put(out, replaces);
    }
  }

  /**
   * Decodes the result of {@link #encode}.
   *
   * @throws IllegalArgumentException if the bytes are invalid, or of a newer version
   */
  public static PeerStatus decode(byte[] bytes) {
    if (bytes.length > MAX_BYTES) {
      throw new IllegalArgumentException(
          "the peer status has %d bytes, at most %d are allowed"
              .formatted(bytes.length, MAX_BYTES));
    }
    return BootstrapCodec.decode(bytes, FORMAT, "the peer status", PeerStatus::read);
  }

  private static PeerStatus read(DataInputStream in) throws IOException {
    return new PeerStatus(
        BootstrapCodec.id(in),
        in.readLong(),
        in.readUTF(),
        in.readUTF(),
        in.readUnsignedByte(),
        BootstrapCodec.optionalId(in),
        BootstrapCodec.plan(in),
        BootstrapCodec.refused(in),
        BootstrapCodec.ids(in),
        in.available() == 0 ? Set.of() : BootstrapCodec.ids(in));
  }
}
