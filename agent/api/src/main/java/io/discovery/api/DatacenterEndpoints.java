package io.discovery.api;

import io.discovery.acl.Requirement;
import io.discovery.backend.Datacenters;
import io.discovery.catalog.AclRule;
import io.discovery.catalog.FoldedNames;
import io.discovery.datacenters.DatacenterReport;
import io.discovery.datacenters.ServerDatacenters;
import io.discovery.datacenters.WanAddress;
import io.discovery.federation.Announcement;
import io.discovery.federation.Directory;
import io.discovery.os.HostPort;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lists, joins and forgets other datacenters. */
final class DatacenterEndpoints {
  private static final int DEFAULT_PORT = 8300;
  private static final double MICROS_PER_MILLI = 1e3;

  private final String own;
  private final Datacenters others;
  private final MemberView members;

  DatacenterEndpoints(HttpApi.Dependencies of) {
    own = of.datacenter();
    others = of.datacenters();
    members = of.members();
  }

  List<Route> table() {
    String at = "/v1/operator/datacenters";
    Route.Scope scope = Route.Scope.CLUSTER;
    return List.of(
        Route.call(
            "GET",
            "/v1/catalog/datacenters",
            Permission.NONE,
            Route.Scope.AGENT,
            this::names,
            "Known datacenters."),
        Route.call(
            "GET", at, Permission.OPERATOR_READ, scope, this::list, "State of other datacenters."),
        Route.call(
            "DELETE",
            at + "/",
            Permission.OPERATOR_WRITE,
            scope,
            this::remove,
            "Forgets a datacenter."));
  }

  /** As in Consul, the nearest is first. */
  private void names(HttpExchange exchange) throws IOException {
    List<String> names = new ArrayList<>(List.of(own));
    others.nearestFirst().forEach(each -> names.add(each.name()));
    exchange.answer(ResponseContent.json(exchange.json().texts(names)));
  }

  private List<DatacenterReport> reports() {
    return others instanceof ServerDatacenters server ? server.reports() : List.of();
  }

  private void list(HttpExchange exchange) throws IOException {
    JsonText out = exchange.json().list();
    for (DatacenterReport each : reports()) {
      out.object()
          .text("Name", each.reach().name())
          .flag("Reachable", each.reach().reachable())
          .flag("KnownLeader", !each.reach().leader().isEmpty())
          .text("Problem", each.reach().problem())
          .flag("Declared", each.declared())
          .number("Topics", each.topics())
          .number("AgeMillis", each.ageMillis())
          .name("RoundTripMillis");
      (each.roundTripMicros() < 0
              ? out.none()
              : out.real(each.roundTripMicros() / MICROS_PER_MILLI))
          .name("Servers")
          .list();
      for (Announcement.Server server : each.servers()) {
        out.object()
            .text("Node", server.node())
            .text("Address", server.address())
            .flag("Connected", each.connected().contains(server.node()))
            .end();
      }
      out.endList().end();
    }
    exchange.answer(ResponseContent.json(out.endList()));
  }

  private void remove(HttpExchange exchange) {
    String name =
        FoldedNames.fold(exchange.tail("Missing datacenter: write /v1/operator/datacenters/NAME"));
    if (!(others instanceof ServerDatacenters server)
        || name.equalsIgnoreCase(own)
        || !Directory.isName(name)) {
      throw HttpProblem.bad(
          "\"" + name + "\" is not another datacenter; discovery operator datacenters lists them");
    }
    if (reports().stream().anyMatch(each -> each.declared() && each.reach().name().equals(name))) {
      throw HttpProblem.bad(
          "datacenter "
              + name
              + " is declared in the configuration; remove its entry of datacenters, or its"
              + " discovery::remote_datacenter, and it is forgotten at once");
    }
    boolean known = others.reach(name) != null;
    exchange.after(
        server.changes().remove(name),
        unconfirmed ->
            exchange.answer(
                ResponseContent.json(
                    exchange
                        .json()
                        .object()
                        .flag("Known", known)
                        .texts("Unconfirmed", unconfirmed)
                        .end())));
  }

  /** {@code /v1/agent/join/ADDRESS?wan}. */
  void join(HttpExchange exchange, String written) {
    if (!(others instanceof ServerDatacenters server)) {
      throw HttpProblem.bad("Must be a server to join WAN cluster: run the command on a server");
    }
    // The other datacenter can write here afterwards.
    exchange.require(Requirement.write(AclRule.Resource.OPERATOR, ""));
    int port =
        Integer.parseInt(
            members.self().tags().getOrDefault("port", Integer.toString(DEFAULT_PORT)));
    String address = WanAddress.parse(written, port);
    if (address == null) {
      throw HttpProblem.bad(
          "\""
              + written
              + "\" is not the address of a server; write one such as 192.0.2.7 or"
              + " a.paris.example.lan:8300");
    }
    exchange.after(server.changes().join(address), _ -> exchange.answer(ResponseContent.EMPTY));
  }

  /** Returns the servers of other datacenters, as members of Consul's WAN pool. */
  List<MemberView.Member> servers() {
    MemberView.Member self = members.self();
    List<MemberView.Member> all = new ArrayList<>();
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
            new MemberView.Member(
                server.node() + "." + each.reach().name(),
                address.host(),
                address.port(),
                tags,
                alive ? MemberView.Status.ALIVE : MemberView.Status.FAILED,
                self.protocol(),
                self.delegate()));
      }
    }
    return all;
  }
}
