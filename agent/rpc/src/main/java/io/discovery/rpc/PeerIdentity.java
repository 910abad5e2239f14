package io.discovery.rpc;

import io.discovery.acl.Caller;
import io.discovery.rpc.wire.Hello;
import io.discovery.rpc.wire.Role;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The identity of an agent at one end of a connection: a server or a client agent.
 *
 * @param server id of the agent
 * @param cluster id of its cluster, or null if it has none yet
 * @param principal the name in its certificate, or without a certificate the name that it sent
 * @param node the name of its node, which it has sent
 * @param client whether it is a client agent
 * @param caller what an accepted connection proves about it
 */
public record PeerIdentity(
    UUID server,
    @Nullable UUID cluster,
    String datacenter,
    String principal,
    String node,
    boolean client,
    Caller caller) {
  /** Versions of the protocol that this program supports. */
  private static final int OLDEST_PROTOCOL = 1;

  private static final int NEWEST_PROTOCOL = 1;

  /** Creates an identity that nothing proves. */
  public PeerIdentity(
      UUID server, @Nullable UUID cluster, String datacenter, String principal, boolean client) {
    this(server, cluster, datacenter, principal, client, new Caller.Host("unknown", false));
  }

  /** Creates the identity of an agent whose principal is the name of its node. */
  public PeerIdentity(
      UUID server,
      @Nullable UUID cluster,
      String datacenter,
      String principal,
      boolean client,
      Caller caller) {
    this(server, cluster, datacenter, principal, principal, client, caller);
  }

  /** Creates the identity of a server. */
  public PeerIdentity(UUID server, @Nullable UUID cluster, String datacenter, String principal) {
    this(server, cluster, datacenter, principal, false);
  }

  Hello hello(ConnectionPurpose purpose) {
    return Hello.newBuilder()
        .setOldestProtocol(OLDEST_PROTOCOL)
        .setNewestProtocol(NEWEST_PROTOCOL)
        .setPurpose(purpose.code)
        .setCluster(Ids.encodeCluster(cluster))
        .setServer(Ids.encode(server))
        .setDatacenter(datacenter)
        .setRole(client ? Role.ROLE_CLIENT : Role.ROLE_SERVER)
        .setPrincipal(principal)
        .setAnswersFor(client ? principal : "")
        .build();
  }

  /**
   * Returns the identity in a hello.
   *
   * @throws IllegalArgumentException with the reason if the hello is invalid
   */
  static PeerIdentity of(Hello hello) {
    if (hello.getOldestProtocol() > NEWEST_PROTOCOL
        || hello.getNewestProtocol() < OLDEST_PROTOCOL) {
      throw new IllegalArgumentException(
          ("the peer supports the protocol versions %d to %d, but this server supports %d to %d;"
                  + " upgrade the older agent")
              .formatted(
                  hello.getOldestProtocol(),
                  hello.getNewestProtocol(),
                  OLDEST_PROTOCOL,
                  NEWEST_PROTOCOL));
    }
    return new PeerIdentity(
        Ids.decode(hello.getServer()),
        Ids.decodeCluster(hello.getCluster()),
        hello.getDatacenter(),
        hello.getPrincipal(),
        hello.getRole() == Role.ROLE_CLIENT);
  }

  /**
   * Returns the same identity with its proof. The name in a certificate replaces the one that it
   * sent.
   */
  public PeerIdentity withCaller(Caller proven) {
    String name =
        proven instanceof Caller.Certificate certificate ? certificate.certname() : principal;
    return new PeerIdentity(server, cluster, datacenter, name, node, client, proven);
  }

  /**
   * Returns why the two agents cannot communicate, or null.
   *
   * @param other the agent that has sent a hello
   */
  @Nullable String rejectionReason(PeerIdentity other, ConnectionPurpose purpose) {
    if (!datacenter.equals(other.datacenter)) {
      return ("%s is in datacenter \"%s\", but %s is in \"%s\"; set \"datacenter\" to"
              + " the same value on both")
          .formatted(roleAndName(), datacenter, other.roleAndName(), other.datacenter);
    }
    // Agents of two clusters may call each other, because one cluster may have replaced the other.
    return purpose == ConnectionPurpose.CALLS ? null : clusterRejectionReason(other);
  }

  private String roleAndName() {
    return (client ? "client agent " : "server ") + principal;
  }

  /**
   * Returns why the other agent does not belong to this cluster, or null. It is null if one of the
   * two has no cluster yet.
   */
  public @Nullable String clusterRejectionReason(PeerIdentity other) {
    UUID ours = cluster;
    UUID theirs = other.cluster;
    return ours == null || theirs == null || ours.equals(theirs)
        ? null
        : ("%s is in cluster %s, but %s is in cluster %s. Find out which of the two"
                + " is in the wrong cluster, then stop it and empty its data directory")
            .formatted(roleAndName(), ours, other.roleAndName(), theirs);
  }

  /** Returns whether one of the two has no cluster yet, so that they can only call each other. */
  boolean lacksCluster(PeerIdentity other, ConnectionPurpose purpose) {
    return purpose != ConnectionPurpose.CALLS && (cluster == null || other.cluster == null);
  }
}
