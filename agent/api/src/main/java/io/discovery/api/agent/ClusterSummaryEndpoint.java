package io.discovery.api.agent;

import io.discovery.acl.Requirement;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.json.Json;
import io.discovery.api.model.AgentJson.MemberJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.ServerView;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.localstate.LocalView;
import io.discovery.localstate.ServiceReport;
import io.discovery.os.HostPort;
import io.discovery.runtime.Stages;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * {@code /v1/agent/cluster}: the cluster as this agent knows it, for Puppet's facts. The answer
 * comes from memory, so it needs no server, and its size does not depend on the number of members.
 *
 * @param startedAt {@link System#nanoTime} at the start of the agent
 */
public record ClusterSummaryEndpoint(AgentParts of, long startedAt) implements Endpoints {
  /** Time after its start in which an agent of a busy host usually reaches its cluster. */
  private static final Duration STARTING = Duration.ofSeconds(3);

  private record Summary(
      boolean joined,
      boolean starting,
      List<String> servers,
      String leader,
      Set<String> datacenters,
      Map<String, String> services,
      Counts members,
      @Json.OmitEmpty Map<String, String> refused) {}

  private record Counts(long alive, long failed) {}

  @Override
  public void addTo(Routes routes) {
    String docs =
        "Whether this agent has joined, and which servers, leader and datacenters it knows.";
    routes
        .at("/v1/agent/", Route.Scope.AGENT)
        .get("cluster", Permission.AGENT_READ, this::answer, docs);
  }

  private void answer(HttpExchange exchange) {
    SortedMap<String, String> refused = new ConcurrentSkipListMap<>();
    Stream<CompletionStage<?>> reports =
        of.local().view().services().values().stream()
            .map(Service::name)
            .distinct()
            .filter(name -> exchange.access().settings().certnames() && exchange.showsLocal(name))
            .map(name -> of.local().serviceReport(name).thenAccept(it -> addRefused(it, refused)));
    exchange.after(Stages.all(reports), _ -> answer(exchange, refused));
  }

  private static void addRefused(ServiceReport report, Map<String, String> to) {
    report.declared().stream()
        .filter(ServiceReport.Declared::reserved)
        .forEach(each -> to.put(each.service().id(), each.problem()));
  }

  /**
   * @param refused why a reservation keeps an instance out of the catalog, by its id
   */
  private void answer(HttpExchange exchange, Map<String, String> refused) {
    List<MemberJson> members = of.info().members();
    SortedMap<String, String> servers = serverNames(members);
    // Servers that wait for bootstrap_expect know each other, but have no cluster yet. A client
    // agent whose gossip is blocked reaches a cluster, but is no member of it.
    boolean joined =
        !of.servers().cluster().isEmpty()
            && members.stream().anyMatch(each -> servers.containsValue(each.name()));
    servers.values().removeIf(name -> !exchange.shows(Requirement.read(Resource.NODE, name)));
    SortedSet<String> datacenters = new TreeSet<>(List.of(of.datacenter()));
    of.datacenters().nearestFirst().forEach(each -> datacenters.add(each.name()));
    exchange.json(
        new Summary(
            joined,
            starting(joined),
            servers.values().stream().sorted().toList(),
            servers.getOrDefault(of.catalog().published().leader(), ""),
            datacenters,
            health(exchange),
            new Counts(count(members, MemberJson.ALIVE), count(members, MemberJson.FAILED)),
            refused));
  }

  /**
   * Returns the names of the servers by address. Raft's configuration decides which these are,
   * because it keeps a failed server. Gossip has the names that older servers do not report.
   */
  private SortedMap<String, String> serverNames(List<MemberJson> members) {
    Map<String, String> gossiped = new HashMap<>();
    for (MemberJson each : members) {
      String port = each.tags().getOrDefault("port", "");
      if (port.matches("[0-9]{1,5}")) {
        String address = new HostPort(each.addr(), Integer.parseInt(port)).toString();
        // A server that was replaced under another name leaves a member with the same address.
        if (each.status() == MemberJson.ALIVE || !gossiped.containsKey(address)) {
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
      byServiceId.merge(check.serviceId(), check.status(), CheckStatus::worst);
    }
    CheckStatus ofNode = byServiceId.getOrDefault("", CheckStatus.PASSING);
    Map<String, CheckStatus> byName = new HashMap<>();
    for (Service service : view.services().values()) {
      if (exchange.showsLocal(service.name())) {
        CheckStatus status = ofNode.worst(byServiceId.getOrDefault(service.id(), ofNode));
        byName.merge(service.name(), status, CheckStatus::worst);
      }
    }
    SortedMap<String, String> health = new TreeMap<>();
    byName.forEach((name, status) -> health.put(name, status.wireName()));
    return health;
  }

  private static long count(List<MemberJson> members, int status) {
    return members.stream().filter(each -> each.status() == status).count();
  }
}
