package io.discovery.api.catalog;

import io.discovery.acl.CommandRequirements;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.Operation;
import io.discovery.catalog.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Submits the changes that clients make to the catalog directly, and logs them. Writes without a
 * change and results of checks are not logged, because tools repeat both all the time.
 */
public record CatalogWrites(AgentParts agent) implements Endpoints {

  @Override
  public void addTo(Routes routes) {
    RegistrationBody bodies = new RegistrationBody(agent.datacenter());
    routes
        .at("/v1/catalog/", Route.Scope.CLUSTER_OBJECTS)
        .put(
            "register",
            Permission.CATALOG_WRITE,
            write(bodies::register),
            "Registers a node, service or check.")
        .put(
            "deregister",
            Permission.CATALOG_WRITE,
            write(bodies::deregister),
            "Deregisters a node, service or check.");
  }

  private Route.Handler write(Function<byte[], Command> reader) {
    return exchange ->
        exchange.body(
            HttpLimits.BODY,
            body ->
                exchange.after(
                    submit(exchange, reader.apply(body)),
                    done -> exchange.answer(ResponseContent.of(done.result(), HttpProblem::bad))));
  }

  CompletionStage<CatalogAccess.Applied> submit(HttpExchange exchange, Command command) {
    if (!RegistryLog.LOG.isLoggable(System.Logger.Level.INFO)) {
      return exchange.submit(agent.catalog(), command);
    }
    Snapshot before = agent.state();
    return exchange
        .submit(agent.catalog(), command)
        .thenApply(applied -> {
          if (applied.result() instanceof Command.Result.Done) {
            // This is the thread raft, which must not wait for the reader of the log.
            var log = new RegistryLog(agent.node(), before, agent.state(), applied.index());
            exchange.onLoop(() -> log.write(command));
          }
          return applied;
        });
  }

  /** The operations of a transaction that the client may not run. */
  List<Operation.Fault> denied(HttpExchange exchange, List<Operation> operations) {
    Snapshot state = agent.state();
    List<Operation.Fault> faults = new ArrayList<>();
    for (int i = 0; i < operations.size(); i++) {
      try {
        CommandRequirements.ofClient(new Command.Transaction(List.of(operations.get(i))), state)
            .forEach(exchange::require);
      } catch (HttpProblem denial) {
        faults.add(new Operation.Fault(i, denial.responseText()));
      }
    }
    return faults;
  }
}
