package io.discovery.api.cluster;

import io.discovery.acl.Requirement;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ReadOptions;
import io.discovery.api.http.ResponseWriter;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.http.TopicWait;
import io.discovery.api.json.Json;
import io.discovery.api.model.OperatorJson.ServiceUsage;
import io.discovery.api.model.OperatorJson.UsageJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.OwnApi;
import io.discovery.backend.PublishedState;
import io.discovery.catalog.Topic;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.registry.Registry;
import io.discovery.runtime.Stages;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * {@code /v1/operator/usage}: the numbers of services and instances. It is no cached read of the
 * catalog, because operators get the whole numbers, whichever services they may see.
 *
 * @param api this agent's API, which passes requests on to other datacenters
 */
public record UsageEndpoint(AgentParts agent, OwnApi api) implements Endpoints {
  private static final String PATH = "/v1/operator/usage";
  private static final Topic TOPIC = new Topic.Services();

  /** Longest wait for another datacenter. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The kinds of services in Consul's mesh, of which there are none. */
  private static final List<String> MESH_KINDS =
      List.of(
          "api-gateway",
          "connect-native",
          "connect-proxy",
          "ingress-gateway",
          "mesh-gateway",
          "terminating-gateway");

  @Override
  public void addTo(Routes routes) {
    routes
        .at("", Route.Scope.CLUSTER_OBJECTS)
        .get(PATH, Permission.OPERATOR_READ, this::usage, "Numbers of services and instances.");
  }

  private void usage(HttpExchange exchange) {
    TopicWait.then(exchange, agent.catalog(), () -> List.of(TOPIC), () -> answer(exchange));
  }

  private void answer(HttpExchange exchange) {
    // The client may have lost the permission while it waited.
    exchange.require(Requirement.read(Resource.OPERATOR, ""));
    Map<String, ServiceUsage> usage = new ConcurrentSkipListMap<>();
    Map<String, String> unavailable = new ConcurrentSkipListMap<>();
    if (!exchange.query().has("global")) {
      send(exchange, usage, unavailable);
      return;
    }
    // As for a write: another datacenter needs to know the local user.
    exchange.authenticated(
        /* forWrite= */ true,
        () ->
            exchange.after(
                Stages.all(
                    agent.datacenters().nearestFirst().stream()
                        .map(each -> ask(exchange, each.name(), usage, unavailable))),
                _ -> send(exchange, usage, unavailable)));
  }

  /** Asks as the client would with {@code ?dc=}, and adds the result to one of the maps. */
  private CompletableFuture<?> ask(
      HttpExchange exchange,
      String datacenter,
      Map<String, ServiceUsage> usage,
      Map<String, String> unavailable) {
    return api.getFor(exchange, PATH + "?dc=" + datacenter, TIMEOUT)
        .thenAccept(answer -> {
          if (answer.status() == 200) {
            usage.putAll(Json.read(answer.body(), UsageJson.class).usage());
          } else {
            unavailable.put(datacenter, answer.text());
          }
        })
        .exceptionally(_ -> {
          unavailable.put(datacenter, "no valid answer within " + TIMEOUT.toSeconds() + "s");
          return null;
        });
  }

  private void send(
      HttpExchange exchange, Map<String, ServiceUsage> usage, Map<String, String> unavailable) {
    if (exchange.response().isOver()) {
      return;
    }
    PublishedState published = agent.catalog().published();
    usage.put(agent.datacenter(), count(published.snapshot().registry()));
    long index = Math.max(1, published.snapshot().indexOf(TOPIC));
    long contact = agent.catalog().lastContactMillis();
    String consistency = ReadOptions.of(exchange.query()).consistency().text();
    ResponseWriter.describeUnindexed(exchange.response(), published, contact, consistency);
    exchange.response().putHeader(ResponseWriter.INDEX, Long.toString(index));
    exchange.json(
        new UsageJson(
            usage,
            unavailable,
            index,
            Duration.ofMillis(contact).toNanos(),
            published.knownLeader(),
            consistency));
  }

  private ServiceUsage count(Registry registry) {
    long instances =
        registry.services().values().stream().mapToLong(each -> each.instances().size()).sum();
    int own =
        Stream.of(agent.settings().serverService(), Risk.SERVICE)
            .flatMap(name -> registry.service(name).stream())
            .mapToInt(each -> each.instances().size())
            .sum();
    Map<String, Integer> mesh = new TreeMap<>();
    MESH_KINDS.forEach(kind -> mesh.put(kind, 0));
    return new ServiceUsage(registry.services().size(), instances, mesh, instances - own);
  }
}
