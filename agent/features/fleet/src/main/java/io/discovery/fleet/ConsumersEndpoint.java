package io.discovery.fleet;

import io.discovery.acl.Caller;
import io.discovery.acl.Requirement;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Request;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.http.UnknownNames;
import io.discovery.api.json.Json;
import io.discovery.api.model.LookupsJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.OwnApi;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.document.shell.ShellWords;
import io.discovery.fleet.FleetJson.ServiceConsumer;
import io.discovery.fleet.FleetJson.ServiceConsumers;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Stages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * {@code /v1/fleet/consumers}: who has asked for a service. A datacenter records the lookups of its
 * own machines, so the others are asked for theirs.
 *
 * @param api completes when the agent answers requests
 */
record ConsumersEndpoint(AgentParts agent, CompletableFuture<OwnApi> api, Scheduler scheduler)
    implements Endpoints {
  private static final String PATH = "/v1/fleet/consumers/";

  /** A silent datacenter delays the list by this time. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  @Override
  public void addTo(Routes routes) {
    routes
        .at("", Route.Scope.CLUSTER)
        .get(
            PATH,
            Permission.SERVICE_READ,
            this::consumers,
            "The machines that have asked for a service.")
        .get(
            LookupsJson.PATH,
            Permission.NODE_READ,
            this::lookups,
            "The services that a machine has asked for.");
  }

  private void lookups(HttpExchange exchange) {
    String node = exchange.tail("Missing node name");
    exchange.require(Requirement.read(Resource.NODE, node));
    Predicate<String> shows = name -> exchange.shows(Requirement.read(Resource.SERVICE, name));
    agent.whenCurrent(
        exchange,
        () ->
            exchange.json(
                new Consumers(agent.state(), agent.datacenter(), _ -> true).by(node, shows)));
  }

  private void consumers(HttpExchange exchange) {
    String service = exchange.tail("Missing service name");
    exchange.require(Requirement.read(Resource.SERVICE, service));
    agent.whenCurrent(exchange, () -> answer(exchange, service));
  }

  private void answer(HttpExchange exchange, String service) {
    String home = exchange.query().text("service-dc");
    ServiceConsumers own =
        new Consumers(
                agent.state(),
                agent.datacenter(),
                node -> exchange.shows(Requirement.read(Resource.NODE, node)))
            .of(
                service,
                home.equalsIgnoreCase(agent.datacenter()) ? "" : home,
                scheduler.millis() / 1000);
    List<String> notes = new ArrayList<>(own.notes());
    if (!exchange.grant().effective().allows(Requirement.readAll(Resource.NODE))) {
      notes.add("Not shown: machines for which you lack the permission node:read.");
    }
    Map<String, CompletableFuture<ServiceConsumers>> others = new TreeMap<>();
    if (home.isEmpty()) {
      if (own.consumers().isEmpty()) {
        notes.addAll(0, new UnknownNames(exchange, agent.state().registry()).ofService(service));
      }
      notes.add(
          "Not seen: clients with a fixed address or an open connection, and those of a load"
              + " balancer, a central resolver or a secondary name server. A DNS query counts for"
              + " the machine whose agent answers it.");
      notes.add(
          "A machine may have asked again up to "
              + LookupReports.REFRESH.toMinutes()
              + " minutes after its time here.");
      for (KnownDatacenter each : agent.datacenters().nearestFirst()) {
        others.put(each.name(), ask(exchange, service, each.name()));
      }
    }
    exchange.after(
        Stages.all(others.values().stream()),
        _ -> {
          List<ServiceConsumer> all = new ArrayList<>(own.consumers());
          others.forEach((datacenter, answer) -> {
            ServiceConsumers there = answer.join();
            all.addAll(there.consumers());
            if (there.since().compareTo(own.since()) > 0) {
              notes.add(datacenter + ": Recorded since " + there.since() + ".");
            }
            there.notes().forEach(note -> notes.add(datacenter + ": " + note));
          });
          exchange.json(new ServiceConsumers(service, own.since(), Consumers.merged(all), notes));
        });
  }

  /** Asks as the client would with {@code ?dc=}. A failure becomes a note. */
  private CompletableFuture<ServiceConsumers> ask(
      HttpExchange exchange, String service, String datacenter) {
    Request client = exchange.request();
    if (client.caller() instanceof Caller.Remote || client.isReadOnly()) {
      return CompletableFuture.completedFuture(
          unseen(
              service,
              "run "
                  + ShellWords.of("discovery", "consumers", service)
                  + " on a machine in "
                  + agent.datacenter()));
    }
    String target =
        "%s%s?stale&dc=%s&service-dc=%s"
            .formatted(PATH, PercentEncoding.encode(service), datacenter, agent.datacenter());
    return api.thenCompose(own -> own.getFor(exchange, target, TIMEOUT))
        .thenApply(answer -> parse(service, answer.status(), answer.body()))
        .exceptionally(_ -> unseen(service, "it does not answer"));
  }

  private static ServiceConsumers parse(String service, int status, byte[] body) {
    return switch (status) {
      case 200 -> Json.read(body, ServiceConsumers.class);
      case 403 -> unseen(service, "you lack the permission there");
      default -> unseen(service, "see \"discovery operator datacenters\"");
    };
  }

  private static ServiceConsumers unseen(String service, String why) {
    return new ServiceConsumers(
        service, "", List.of(), List.of("Its machines are not listed; " + why + "."));
  }
}
