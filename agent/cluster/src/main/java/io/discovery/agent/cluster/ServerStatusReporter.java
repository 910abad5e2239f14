package io.discovery.agent.cluster;

import io.discovery.agent.catalog.CatalogAccess;
import io.discovery.agent.catalog.PublishedState;
import io.discovery.agent.forwarding.ServerState;
import io.discovery.raft.Member;
import io.discovery.raft.Status;
import java.util.List;
import java.util.function.Supplier;

/** Returns the state of this server for client agents. Any thread. */
public record ServerStatusReporter(ServerCluster cluster, CatalogAccess catalog)
    implements Supplier<ServerState> {
  @Override
  public ServerState get() {
    PublishedState published = catalog.published();
    Status now = cluster.status();
    List<String> servers =
        now == null
            ? List.of()
            : now.configuration().members().stream()
                .map(Member::address)
                .filter(address -> !address.isEmpty())
                .toList();
    return new ServerState(
        cluster.identity().cluster(),
        published.snapshot().index(),
        published.leader(),
        catalog.lastContactMillis(),
        servers,
        cluster.datacenters().reach());
  }
}
