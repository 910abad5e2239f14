package io.discovery.api.agent;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.AgentJson.ChangedResource;
import io.discovery.api.model.AgentJson.PuppetRunJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.fleet.PuppetRun;
import io.discovery.catalog.fleet.ResourceChange;
import io.discovery.checks.PuppetFiles;
import io.discovery.runtime.Threads;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** {@code /v1/agent/puppet}: the last Puppet run of this machine, or of the one in {@code node}. */
public record PuppetRunEndpoint(AgentParts agent) implements Endpoints {

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/agent/", Route.Scope.ANY_AGENT)
        .get("puppet", Permission.DIAGNOSTICS, this::lastRun, "The last Puppet run.");
  }

  private void lastRun(HttpExchange exchange) {
    exchange.requireWholeRegistry();
    if (agent.remoteAgents().answers(exchange)) {
      return;
    }
    Path stateDirectory = agent.settings().puppetState();
    exchange.after(
        CompletableFuture.supplyAsync(
            () -> PuppetFiles.read(stateDirectory), Threads.forFiles("puppet-run")),
        found -> {
          PuppetRun run = found.run();
          if (run == null) {
            throw HttpProblem.notFound(
                "no Puppet run is known: " + stateDirectory + " has no readable run summary");
          }
          exchange.json(
              new PuppetRunJson(
                  run.ended(),
                  run.version(),
                  run.changed(),
                  run.failed(),
                  run.failure(),
                  resources(found, ResourceChange.Effect.CHANGED),
                  resources(found, ResourceChange.Effect.FAILED),
                  resources(found, ResourceChange.Effect.HELD),
                  run.environment(),
                  run.pending(),
                  run.held(),
                  run.outcome() == PuppetRun.Outcome.NOOP,
                  found.disabled() != null,
                  Objects.requireNonNullElse(found.disabled(), "")));
        });
  }

  private static List<ChangedResource> resources(PuppetFiles of, ResourceChange.Effect effect) {
    return of.resources().stream()
        .filter(each -> each.effect() == effect)
        .map(each -> new ChangedResource(each.name(), each.path()))
        .toList();
  }
}
