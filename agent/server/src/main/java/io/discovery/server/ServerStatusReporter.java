package io.discovery.server;

import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.backend.datacenters.DatacenterService;
import io.discovery.backend.forwarding.ForwardingCodec;
import io.discovery.catalog.registry.Instance;
import io.discovery.catalog.registry.Node;
import io.discovery.os.HostPort;
import io.discovery.raft.Status;
import io.discovery.raft.persistent.Member;
import io.discovery.rpc.Ids;
import io.discovery.rpc.wire.ServerStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Returns the state of this server for client agents. Any thread.
 *
 * @param serverService the service that servers register for themselves
 */
public record ServerStatusReporter(
    LocalServer local,
    CatalogAccess catalog,
    ReplicaSources sources,
    DatacenterService datacenters,
    String serverService)
    implements Supplier<ServerStatus> {
  @Override
  public ServerStatus get() {
    PublishedState published = catalog.published();
    Status now = local.status();
    List<String> servers =
        now == null
            ? List.of()
            : now.configuration().members().stream()
                .map(Member::address)
                .filter(address -> !address.isEmpty())
                .toList();
    return ServerStatus.newBuilder()
        .setCluster(Ids.encodeCluster(local.cluster()))
        .setIndex(published.snapshot().index())
        .setLeader(published.leader())
        .setLagging(sources.isLagging())
        .setAgeMillis(catalog.hasCaughtUp() ? sources.freshness().ageMillis() : 0)
        .setUptimeMillis(sources.uptimeMillis())
        .setContactMillis(catalog.lastContactMillis())
        .setNodes(published.snapshot().registry().nodes().size())
        .addAllServers(servers)
        .addAllServerNames(names(servers, published))
        .addAllDatacenters(datacenters.reach().stream().map(ForwardingCodec::encode).toList())
        .build();
  }

  /** From the catalog, because gossip does not tell a new member about failed servers. */
  private List<String> names(List<String> addresses, PublishedState published) {
    Map<String, String> byAddress = new HashMap<>();
    for (Instance each : published.snapshot().registry().instances(serverService)) {
      Node node = each.node().value();
      byAddress.put(
          new HostPort(node.address(), each.service().value().port()).toString(), node.name());
    }
    return addresses.stream().map(address -> byAddress.getOrDefault(address, "")).toList();
  }
}
