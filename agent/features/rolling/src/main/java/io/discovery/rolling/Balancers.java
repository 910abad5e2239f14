package io.discovery.rolling;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.api.model.CatalogJson.HealthJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.TemplateService;
import io.discovery.backend.access.AccessControl;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.catalog.FoldedNames;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the machines with templates whether they still send requests to this machine. Any thread.
 */
record Balancers(AgentParts agent, RequestForwarder api) implements TemplateWait.Questions {
  private static final int MAX_BYTES = 32 << 20;

  @Override
  public CompletableFuture<List<String>> nodes(List<String> ids) {
    Set<String> services = new HashSet<>(Set.of(TemplateService.ANY));
    agent.local().view().services().values().stream()
        .filter(each -> ids.contains(each.id()))
        .forEach(each -> services.add(FoldedNames.fold(each.name())));
    return get("/v1/health/service/" + TemplateService.NAME)
        .thenApply(
            body ->
                Json.readList(body, HealthJson.class).stream()
                    .filter(each -> isAlive(each) && follows(each, services))
                    .map(each -> each.node().node())
                    .toList());
  }

  @Override
  public CompletableFuture<List<String>> files(String node, List<String> ids) {
    String target =
        TemplateService.POOLS
            + "?of="
            + PercentEncoding.encode(agent.node())
            + ids.stream()
                .map(id -> "&id=" + PercentEncoding.encode(id))
                .collect(Collectors.joining());
    return (node.equalsIgnoreCase(agent.node())
            ? get(target)
            : agent.remoteAgents().ask(node, target))
        .thenApply(body -> Json.readList(body, String.class))
        // Waiting does not give an agent the permission to ask.
        .exceptionallyCompose(
            failure ->
                String.valueOf(failure.getMessage()).contains(AccessControl.DENIED)
                    ? CompletableFuture.completedFuture(List.of())
                    : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<byte[]> get(String target) {
    return api.ask(new ForwardedRequest("GET", target, List.of(), new byte[0], agent.node()))
        .thenCompose(answer -> answer.body().whole(MAX_BYTES));
  }

  private static boolean isAlive(HealthJson of) {
    return of.checks().stream()
        .noneMatch(each -> each.checkId().equals("serfHealth") && each.status().equals("critical"));
  }

  private static boolean follows(HealthJson of, Set<String> services) {
    Map<String, String> meta = Objects.requireNonNullElse(of.service().meta(), Map.of());
    return Stream.of(meta.getOrDefault(TemplateService.FOLLOWS, "").split(","))
        .anyMatch(services::contains);
  }
}
