package io.discovery.rolling;

import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.api.model.CatalogJson.HealthJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.OwnApi;
import io.discovery.api.parts.TemplateService;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.catalog.values.KnownDatacenter;
import io.discovery.os.Failures;
import io.discovery.rolling.TemplateWait.Balancer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Asks the machines with templates whether they still send requests to this machine. Any thread.
 */
record Balancers(AgentParts agent, OwnApi api) implements TemplateWait.Questions {
  private static final long REMOTE_SECONDS = 3;
  private static final System.Logger LOG = System.getLogger("io.discovery.rolling");

  @Override
  public CompletableFuture<List<Balancer>> nodes(List<String> ids) {
    Set<String> services = new HashSet<>(Set.of(TemplateService.ANY));
    agent.local().view().services().values().stream()
        .filter(each -> ids.contains(each.id()))
        .forEach(each -> services.add(FoldedNames.fold(each.name())));
    CompletableFuture<List<Balancer>> all =
        nodesIn(agent.datacenter(), "", TemplateService.FOLLOWS, services);
    for (KnownDatacenter each : agent.datacenters().nearestFirst()) {
      // The templates behind a broken link cannot learn of the drain.
      if (each.reachable()) {
        all =
            all.thenCombine(
                remoteNodes(each.name(), services),
                (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
      }
    }
    return all;
  }

  /**
   * Templates follow this datacenter even while theirs has no leader. A stale read is only the
   * second choice, because it subscribes this agent to the other datacenter for a day.
   */
  private CompletableFuture<List<Balancer>> remoteNodes(String datacenter, Set<String> services) {
    Function<String, CompletableFuture<List<Balancer>>> read =
        mode ->
            nodesIn(datacenter, mode, TemplateService.FOLLOWS_REMOTE, services)
                .orTimeout(REMOTE_SECONDS, TimeUnit.SECONDS);
    return read.apply("")
        .exceptionallyCompose(_ -> read.apply("&stale"))
        .exceptionally(_ -> {
          LOG.log(
              System.Logger.Level.WARNING,
              "datacenter "
                  + datacenter
                  + " does not answer, so the turn does not wait until the drained"
                  + " instance is removed from that datacenter's rendered files");
          return List.of();
        });
  }

  private CompletableFuture<List<Balancer>> nodesIn(
      String datacenter, String mode, String key, Set<String> services) {
    return get(
        PercentEncoding.target("/v1/health/service/{}?dc={}", TemplateService.NAME, datacenter)
            + mode,
        body ->
            Json.readList(body, HealthJson.class).stream()
                .filter(each -> isAlive(each) && follows(each, key, services))
                .map(each -> new Balancer(datacenter, each.node().node()))
                .toList());
  }

  @Override
  public CompletableFuture<List<String>> files(Balancer of, List<String> ids) {
    String query = TemplateService.query(agent.datacenter(), agent.node(), ids);
    if (!of.datacenter().equals(agent.datacenter())) {
      String where = PercentEncoding.target("&dc={}&node={}", of.datacenter(), of.node());
      return get(
          TemplateService.IN_USE + query + where,
          body ->
              new String(body, StandardCharsets.UTF_8).startsWith("true")
                  ? List.of("a file")
                  : List.of());
    }
    if (of.node().equalsIgnoreCase(agent.node())) {
      return get(TemplateService.POOLS + query, body -> Json.readList(body, String.class));
    }
    return agent
        .remoteAgents()
        .ask(of.node(), TemplateService.POOLS + query)
        .thenApply(body -> Json.readList(body, String.class))
        // Waiting does not give an agent the permission to ask.
        .exceptionallyCompose(failure ->
            Failures.cause(failure) instanceof HttpProblem problem && problem.code().isDenial()
                ? CompletableFuture.completedFuture(List.of())
                : CompletableFuture.failedFuture(failure));
  }

  /**
   * Completes with an empty list if the request is refused or unknown, which waiting would not
   * change.
   */
  private <T> CompletableFuture<List<T>> get(String target, Function<byte[], List<T>> parser) {
    return api.send("GET", target, TemplateWait.LONGEST)
        .thenApply(
            it -> it.status() == 403 || it.status() == 404 ? List.of() : parser.apply(it.ok()));
  }

  private static boolean isAlive(HealthJson of) {
    return of.checks().stream()
        .noneMatch(each -> each.checkId().equals("serfHealth") && each.status().equals("critical"));
  }

  private static boolean follows(HealthJson of, String key, Set<String> services) {
    Map<String, String> meta = Objects.requireNonNullElse(of.service().meta(), Map.of());
    return Stream.of(meta.getOrDefault(key, "").split(",")).anyMatch(services::contains);
  }
}
