package io.discovery.api.cluster;

import io.discovery.acl.Requirement;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.AgentJson.MemberJson;
import io.discovery.api.model.OperatorJson.DatacenterJson;
import io.discovery.api.model.OperatorJson.DatacenterServer;
import io.discovery.api.model.OperatorJson.RemovalJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.datacenters.ConnectedDatacenters;
import io.discovery.backend.datacenters.DatacenterReport;
import io.discovery.catalog.acl.AclRule;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.config.keys.WanAddress;
import io.discovery.federation.Announcement;
import io.discovery.federation.Directory;
import io.discovery.os.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lists, joins and forgets other datacenters. */
public record DatacenterEndpoints(AgentParts agent) implements Endpoints {
  private static final int DEFAULT_PORT = 8300;
  private static final double MICROS_PER_MILLI = 1e3;

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/catalog/", Route.Scope.AGENT)
        .get("datacenters", Permission.NONE, this::names, "Known datacenters, nearest first.");
    routes
        .at("/v1/operator/datacenters", Route.Scope.CLUSTER)
        .get("", Permission.OPERATOR_READ, this::list, "State of other datacenters.")
        .delete("/", Permission.OPERATOR_WRITE, this::remove, "Forgets a datacenter.");
  }

  /** As in Consul, the nearest is first. */
  private void names(HttpExchange exchange) {
    List<String> names = new ArrayList<>(List.of(agent.datacenter()));
    agent.datacenters().nearestFirst().forEach(each -> names.add(each.name()));
    exchange.json(names);
  }

  private List<DatacenterReport> reports() {
    return agent.datacenters() instanceof ConnectedDatacenters server
        ? server.reports()
        : List.of();
  }

  private void list(HttpExchange exchange) {
    exchange.json(reports().stream().map(DatacenterEndpoints::json));
  }

  private static DatacenterJson json(DatacenterReport of) {
    return new DatacenterJson(
        of.reach().name(),
        of.reach().reachable(),
        !of.reach().leader().isEmpty(),
        of.reach().problem(),
        of.declared(),
        of.topics(),
        of.ageMillis(),
        of.roundTripMicros() < 0 ? null : of.roundTripMicros() / MICROS_PER_MILLI,
        of.servers().stream()
            .map(it ->
                new DatacenterServer(it.node(), it.address(), of.connected().contains(it.node())))
            .toList());
  }

  private void remove(HttpExchange exchange) {
    String name =
        FoldedNames.fold(exchange.tail("Missing datacenter: write /v1/operator/datacenters/NAME"));
    if (!(agent.datacenters() instanceof ConnectedDatacenters server)
        || name.equalsIgnoreCase(agent.datacenter())
        || !Directory.isName(name)) {
      throw HttpProblem.bad(
          "\""
              + name
              + "\" is not a remote datacenter, so it cannot be removed; to list the datacenters,"
              + " run: discovery operator datacenters");
    }
    if (reports().stream().anyMatch(each -> each.declared() && each.reach().name().equals(name))) {
      throw HttpProblem.bad(
          "datacenter "
              + name
              + " is declared in the configuration, so it cannot be removed through the API; delete"
              + " it from \"datacenters\", or remove its discovery::remote_datacenter resource. The"
              + " servers then forget the datacenter at once");
    }
    boolean known = agent.datacenters().reach(name) != null;
    exchange.after(
        server.changes().remove(name),
        unconfirmed -> exchange.json(new RemovalJson(known, unconfirmed)));
  }

  /** {@code /v1/agent/join/ADDRESS?wan}. */
  public void join(HttpExchange exchange, String written) {
    if (!(agent.datacenters() instanceof ConnectedDatacenters server)) {
      throw HttpProblem.bad("Must be a server to join WAN cluster: run the command on a server");
    }
    // The other datacenter can write here afterwards.
    exchange.require(Requirement.write(AclRule.Resource.OPERATOR, ""));
    int port =
        Integer.parseInt(
            agent.info().self().tags().getOrDefault("port", Integer.toString(DEFAULT_PORT)));
    String address = WanAddress.parse(written, port);
    if (address == null) {
      throw HttpProblem.bad(
          "\""
              + written
              + "\" is not the address of a server; write an address such as 192.0.2.7 or"
              + " a.paris.example.lan:8300");
    }
    exchange.answerAfter(server.changes().join(address));
  }

  /** Returns the servers of other datacenters, as members of Consul's WAN pool. */
  public List<MemberJson> servers() {
    MemberJson self = agent.info().self();
    List<MemberJson> all = new ArrayList<>();
    for (DatacenterReport each : reports()) {
      for (Announcement.Server server : each.servers()) {
        HostPort address = HostPort.of(server.address());
        SortedMap<String, String> tags =
            new TreeMap<>(
                Map.of(
                    "role",
                    "consul",
                    "dc",
                    each.reach().name(),
                    "port",
                    Integer.toString(address.port())));
        // Consul's command cannot print a member without these; no versions are exchanged.
        tags.put("vsn", self.tags().getOrDefault("vsn", ""));
        boolean alive =
            each.connected().contains(server.node())
                || (each.reach().reachable() && server.alive());
        all.add(
            MemberJson.of(
                server.node() + "." + each.reach().name(),
                address.host(),
                address.port(),
                tags,
                alive));
      }
    }
    return all;
  }
}
