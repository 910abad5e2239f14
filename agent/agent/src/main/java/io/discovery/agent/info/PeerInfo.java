package io.discovery.agent.info;

import io.discovery.api.parts.ServerView;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.catalog.AutopilotSettings;
import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.os.HostPort;
import io.discovery.raft.Status;
import io.discovery.raft.persistent.Member;
import io.discovery.server.MemberHealth;
import io.discovery.server.ServerCluster;
import io.discovery.server.consensus.LogIndexes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The servers of the cluster, for the HTTP API of a server. */
public final class PeerInfo implements ServerView {
  /** Time without contact to the leader after which a server counts as failed, ms. */
  private static final long FAILED_AFTER_MILLIS = 5_000;

  private final ServerCluster cluster;
  private final CatalogAccess catalog;

  public PeerInfo(ServerCluster cluster, CatalogAccess catalog) {
    this.cluster = cluster;
    this.catalog = catalog;
  }

  @Override
  public List<Server> servers() {
    Status now = cluster.local().status();
    List<Server> servers = new ArrayList<>();
    if (now != null) {
      for (Member each : now.configuration().members()) {
        servers.add(
            new Server(
                each.id().toString(),
                node(each),
                each.address(),
                each.id().equals(now.leader()),
                each.suffrage() == Member.Suffrage.VOTER,
                isAlive(each, now)));
      }
    }
    return servers;
  }

  @Override
  public String self() {
    return cluster.local().self().toString();
  }

  @Override
  public LogIndexes indexes() {
    return cluster.local().indexes();
  }

  @Override
  public String cluster() {
    UUID known = cluster.local().cluster();
    return known == null ? "" : known.toString();
  }

  @Override
  public CompletionStage<ForwardedResponse> ask(
      String address, ForwardedRequest asked, Duration timeout) {
    return cluster.agents().askServer(address, asked, timeout);
  }

  /**
   * Uses the status from gossip. Without gossip, the leader treats a server as failed if it has had
   * no contact to it for {@link #FAILED_AFTER_MILLIS}.
   */
  private boolean isAlive(Member member, Status now) {
    MemberStatus known = cluster.membership().memberStatus(member.id());
    if (known != null) {
      return known == MemberStatus.ALIVE;
    }
    long lastContactMillis = cluster.connections().lastContactMillis(member.id());
    return !now.leads()
        || member.id().equals(cluster.local().self())
        || (lastContactMillis >= 0 && lastContactMillis <= FAILED_AFTER_MILLIS);
  }

  /**
   * Returns the name of the node with the server's id, or, if another node id was configured, with
   * its address.
   */
  private String node(Member member) {
    Registry registry = catalog.published().snapshot().registry();
    String id = member.id().toString();
    String host = member.address().isEmpty() ? "" : HostPort.of(member.address()).host();
    String byAddress = "";
    for (NodeEntry each : registry.nodes().values()) {
      if (each.node().value().id().equals(id)) {
        return each.node().value().name();
      }
      if (each.node().value().address().equals(host)) {
        byAddress = each.node().value().name();
      }
    }
    return byAddress.isEmpty() ? id : byAddress;
  }

  @Override
  public CompletionStage<List<Health>> health() {
    return cluster
        .leader()
        .health()
        .thenApply(found -> {
          List<Health> healths = new ArrayList<>();
          for (Server server : servers()) {
            for (MemberHealth each : found) {
              if (each.server().toString().equals(server.id())) {
                healths.add(
                    new Health(
                        server,
                        each.healthy(),
                        Duration.ofMillis(each.lastContactMillis()),
                        each.lastIndex(),
                        Duration.ofMillis(each.sinceMillis())));
              }
            }
          }
          return healths;
        });
  }

  @Override
  public AutopilotSettings autopilotSettings() {
    return cluster.membership().autopilotSettings();
  }

  @Override
  public CompletionStage<@Nullable Void> remove(String id) {
    return cluster.leader().remove(UUID.fromString(id));
  }

  @Override
  public CompletionStage<String> transfer(String id) {
    try {
      return cluster.leader().transfer(id.isEmpty() ? null : UUID.fromString(id));
    } catch (IllegalArgumentException e) {
      return CompletableFuture.failedStage(
          new CommandFailure(
              CommandFailure.Kind.REFUSED,
              "id \"" + id + "\" is not a UUID; see the ids in /v1/operator/raft/configuration"));
    }
  }
}
