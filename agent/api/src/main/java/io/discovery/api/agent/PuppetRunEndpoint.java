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
import io.discovery.checks.LastPuppetRun;
import io.discovery.runtime.Threads;
import java.nio.file.Path;
import java.util.Optional;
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
            () -> Optional.ofNullable(LastPuppetRun.in(stateDirectory)),
            Threads.forFiles("puppet-run")),
        found -> {
          LastPuppetRun run =
              found.orElseThrow(
                  () ->
                      HttpProblem.notFound(
                          "no Puppet run is known: "
                              + stateDirectory
                              + " has no readable run summary"));
          exchange.json(
              new PuppetRunJson(
                  run.ended(),
                  run.configVersion(),
                  run.changed(),
                  run.failed(),
                  String.join(", ", run.failures()),
                  run.resources().stream()
                      .map(each -> new ChangedResource(each.name(), each.path()))
                      .toList()));
        });
  }
}
