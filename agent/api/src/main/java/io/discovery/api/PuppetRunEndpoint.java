package io.discovery.api;

import io.discovery.checks.LastPuppetRun;
import io.discovery.runtime.Threads;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** {@code /v1/agent/puppet}: the last Puppet run of this machine, or of the one in {@code node}. */
final class PuppetRunEndpoint {
  private final Path stateDirectory;
  private final RemoteAgentRequests remoteAgents;

  PuppetRunEndpoint(Path stateDirectory, RemoteAgentRequests remoteAgents) {
    this.stateDirectory = stateDirectory;
    this.remoteAgents = remoteAgents;
  }

  void lastRun(HttpExchange exchange) {
    exchange.requireWholeRegistry();
    if (remoteAgents.isForRemoteNode(exchange)) {
      remoteAgents.answer(exchange);
      return;
    }
    exchange.after(
        CompletableFuture.supplyAsync(
            () -> Optional.ofNullable(LastPuppetRun.in(stateDirectory)),
            Threads.virtual("puppet-run")),
        found -> {
          LastPuppetRun run =
              found.orElseThrow(
                  () ->
                      HttpProblem.notFound(
                          "no Puppet run is known: "
                              + stateDirectory
                              + " has no readable summary of one"));
          JsonText out =
              exchange
                  .json()
                  .object()
                  .number("LastRun", run.ended())
                  .text("ConfigVersion", run.configVersion())
                  .number("Changed", run.changed())
                  .number("Failed", run.failed())
                  .text("Failure", String.join(", ", run.failures()))
                  .name("ChangedResources")
                  .list();
          for (LastPuppetRun.Resource each : run.resources()) {
            out.object().text("Resource", each.name()).text("Path", each.path()).end();
          }
          exchange.answer(ResponseContent.json(out.endList().end()));
        });
  }
}
