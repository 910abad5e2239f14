package io.discovery.api;

import io.discovery.acl.Requirement;
import io.discovery.catalog.AclRule.Resource;
import io.discovery.catalog.Check;
import io.discovery.catalog.CheckStatus;
import io.discovery.catalog.Service;
import io.discovery.localstate.LocalView;
import io.discovery.os.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * {@code /v1/agent/cluster}: the cluster as this agent knows it, for Puppet's facts. The answer
 * comes from memory, so it needs no server, and its size does not depend on the number of members.
 */
final class ClusterSummaryEndpoint {
  /** Time after its start in which an agent of a busy host usually reaches its cluster. */
  private static final Duration STARTING = Duration.ofSeconds(3);

  private final HttpApi.Dependencies of;
  private final long startedAt = System.nanoTime();

  ClusterSummaryEndpoint(HttpApi.Dependencies of) {
    this.of = of;
  }

  void answer(HttpExchange exchange) throws IOException {
    List<MemberView.Member> members = of.members().members();
    SortedMap<String, String> servers = serverNames(members);
    // Servers that wait for bootstrap_expect know each other, but have no cluster yet. A client
    // agent whose gossip is blocked reaches a cluster, but is no member of it.
    boolean joined =
        !of.servers().cluster().isEmpty()
            && members.stream().anyMatch(each -> servers.containsValue(each.name()));
    servers.values().removeIf(name -> !exchange.shows(Requirement.read(Resource.NODE, name)));
    SortedSet<String> datacenters = new TreeSet<>(List.of(of.datacenter()));
    of.datacenters().nearestFirst().forEach(each -> datacenters.add(each.name()));
    JsonText out =
        exchange
            .json()
            .object()
            .flag("Joined", joined)
            .flag("Starting", starting(joined))
            .texts("Servers", servers.values().stream().sorted().toList())
            .text("Leader", servers.getOrDefault(of.catalog().published().leader(), ""))
            .texts("Datacenters", List.copyOf(datacenters))
            .texts("Services", health(exchange));
    out.name("Members")
        .object()
        .number("Alive", count(members, MemberView.Status.ALIVE))
        .number("Failed", count(members, MemberView.Status.FAILED))
        .end();
    exchange.answer(ResponseContent.json(out.end()));
  }

  /**
   * Returns the names of the servers by address. Raft's configuration decides which these are,
   * because it keeps a failed server. Gossip has the names that older servers do not report.
   */
  private SortedMap<String, String> serverNames(List<MemberView.Member> members) {
    Map<String, String> gossiped = new HashMap<>();
    for (MemberView.Member each : members) {
      String port = each.tags().getOrDefault("port", "");
      if (port.matches("[0-9]{1,5}")) {
        String address = new HostPort(each.address(), Integer.parseInt(port)).toString();
        // A server that was replaced under another name leaves a member with the same address.
        if (each.status() == MemberView.Status.ALIVE || !gossiped.containsKey(address)) {
          gossiped.put(address, each.name());
        }
      }
    }
    SortedMap<String, String> names = new TreeMap<>();
    for (ServerView.Server each : of.servers().servers()) {
      String name = gossiped.getOrDefault(each.address(), each.node());
      if (!name.equals(each.id())) {
        names.put(each.address(), name);
      }
    }
    return names;
  }

  private boolean starting(boolean joined) {
    return !of.info().definitionsLoaded()
        || (!joined && System.nanoTime() - startedAt < STARTING.toNanos());
  }

  /** Returns the worst status of the checks of each service of this agent, and of its node. */
  private SortedMap<String, String> health(HttpExchange exchange) {
    LocalView view = of.local().view();
    Map<String, CheckStatus> byServiceId = new HashMap<>();
    for (Check check : view.checks().values()) {
      byServiceId.merge(check.serviceId(), check.status(), ClusterSummaryEndpoint::worst);
    }
    CheckStatus ofNode = byServiceId.getOrDefault("", CheckStatus.PASSING);
    Map<String, CheckStatus> byName = new HashMap<>();
    for (Service service : view.services().values()) {
      if (exchange.showsLocal(service.name())) {
        CheckStatus status = worst(ofNode, byServiceId.getOrDefault(service.id(), ofNode));
        byName.merge(service.name(), status, ClusterSummaryEndpoint::worst);
      }
    }
    SortedMap<String, String> health = new TreeMap<>();
    byName.forEach((name, status) -> health.put(name, status.wireName()));
    return health;
  }

  private static CheckStatus worst(CheckStatus one, CheckStatus other) {
    return one.compareTo(other) < 0 ? other : one;
  }

  private static long count(List<MemberView.Member> members, MemberView.Status status) {
    return members.stream().filter(each -> each.status() == status).count();
  }
}
