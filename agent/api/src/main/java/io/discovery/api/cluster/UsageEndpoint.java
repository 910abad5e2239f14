package io.discovery.api.cluster;

import io.discovery.api.http.Authentication;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ReadOptions;
import io.discovery.api.http.Request;
import io.discovery.api.http.ResponseWriter;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.json.Json;
import io.discovery.api.model.OperatorJson.ServiceUsage;
import io.discovery.api.model.OperatorJson.UsageJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.PublishedState;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.catalog.KnownDatacenter;
import io.discovery.catalog.Topic;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.registry.Registry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * {@code /v1/operator/usage}: the numbers of services and instances. It is no cached read of the
 * catalog, because operators get the whole numbers, whichever services they may see.
 *
 * @param api this agent's API, which passes requests on to other datacenters
 */
public record UsageEndpoint(AgentParts agent, RequestForwarder api) implements Endpoints {
  private static final String PATH = "/v1/operator/usage";
  private static final Topic TOPIC = new Topic.Services();

  /** Longest wait for another datacenter, s. */
  private static final long REMOTE_SECONDS = 10;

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
    ReadOptions options = ReadOptions.of(exchange.query());
    options.whenCurrent(
        exchange,
        agent.catalog(),
        () -> {
          if (options.index() > 0) {
            block(exchange, options);
          } else {
            answer(exchange, options);
          }
        });
  }

  private void block(HttpExchange exchange, ReadOptions options) {
    CompletableFuture<Boolean> woken = new CompletableFuture<>();
    CatalogAccess.Watch watch =
        agent.catalog().watch(TOPIC, options.index(), () -> woken.complete(true));
    long timer = exchange.later(options.maxWait().plusMillis(1), () -> woken.complete(false));
    exchange.response().onClose(() -> woken.complete(false));
    exchange.after(
        woken,
        _ -> {
          watch.cancel();
          exchange.cancel(timer);
          exchange.reauthenticated(
              () -> {
                Permission.OPERATOR_READ
                    .alternatives(agent.node(), true)
                    .forEach(exchange::require);
                answer(exchange, options);
              });
        });
  }

  private void answer(HttpExchange exchange, ReadOptions options) {
    Map<String, ServiceUsage> usage = new ConcurrentSkipListMap<>();
    Map<String, String> unavailable = new ConcurrentSkipListMap<>();
    if (!exchange.query().has("global")) {
      send(exchange, options, usage, unavailable);
      return;
    }
    // As for a write: another datacenter needs to know the local user.
    exchange.authenticated(
        /* forWrite= */ true,
        () -> {
          CompletableFuture<?>[] answers =
              agent.datacenters().nearestFirst().stream()
                  .map(KnownDatacenter::name)
                  .map(name -> ask(exchange, name, usage, unavailable))
                  .toArray(CompletableFuture<?>[]::new);
          exchange.after(
              CompletableFuture.allOf(answers), _ -> send(exchange, options, usage, unavailable));
        });
  }

  /** Asks as the client would with {@code ?dc=}, and adds the result to one of the maps. */
  private CompletableFuture<?> ask(
      HttpExchange exchange,
      String datacenter,
      Map<String, ServiceUsage> usage,
      Map<String, String> unavailable) {
    Request client = exchange.request();
    var token =
        new ForwardedRequest.Header(
            Authentication.TOKEN.toString(), Authentication.clientSecret(exchange));
    CompletableFuture<ForwardedResponse> pending =
        api.ask(
            new ForwardedRequest(
                "GET",
                PATH + "?dc=" + datacenter,
                List.of(token),
                new byte[0],
                agent.node(),
                "",
                client.caller(),
                client.via()));
    return pending
        .copy()
        .orTimeout(REMOTE_SECONDS, TimeUnit.SECONDS)
        .thenAccept(
            response -> {
              response.body().drop();
              byte[] body = response.body().content();
              if (response.status() == 200) {
                usage.putAll(Json.read(body, UsageJson.class).usage());
              } else {
                unavailable.put(datacenter, new String(body, StandardCharsets.UTF_8));
              }
            })
        .exceptionally(
            _ -> {
              pending.cancel(false);
              unavailable.put(datacenter, "no valid answer within " + REMOTE_SECONDS + "s");
              return null;
            });
  }

  private void send(
      HttpExchange exchange,
      ReadOptions options,
      Map<String, ServiceUsage> usage,
      Map<String, String> unavailable) {
    if (exchange.response().isOver()) {
      return;
    }
    PublishedState published = agent.catalog().published();
    usage.put(agent.datacenter(), count(published.snapshot().registry()));
    long index = Math.max(1, published.snapshot().indexOf(TOPIC));
    long contact = agent.catalog().lastContactMillis();
    String consistency = options.consistency().text();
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
