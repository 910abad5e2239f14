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
import io.discovery.catalog.Versioned;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.document.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Submits the changes that clients make to the catalog directly, and logs them. Writes without a
 * change and results of checks are not logged, because tools repeat both all the time.
 */
public record CatalogWrites(AgentParts agent) implements Endpoints {
  private static final System.Logger LOG = System.getLogger("io.discovery.http");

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
    if (!LOG.isLoggable(System.Logger.Level.INFO)) {
      return exchange.submit(agent.catalog(), command);
    }
    Snapshot before = agent.state();
    return exchange
        .submit(agent.catalog(), command)
        .thenApply(
            applied -> {
              if (applied.result() instanceof Command.Result.Done) {
                // This is the thread raft, which must not wait for the reader of the log.
                Snapshot after = agent.state();
                exchange.onLoop(
                    () ->
                        lines(command, before, after, applied.index())
                            .forEach(line -> LOG.log(System.Logger.Level.INFO, line)));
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

  private List<String> lines(Command command, Snapshot before, Snapshot after, long index) {
    List<String> lines = new ArrayList<>();
    switch (command) {
      case Command.Register c -> {
        NodeEntry now = entry(after, c.node().name());
        if (now != null) {
          registered("node", c.node().name(), now.node(), index, "", lines);
          String on = on(c.node().name());
          c.services()
              .forEach(
                  s -> registered("service", s.id(), now.services().get(s.id()), index, on, lines));
          c.checks()
              .forEach(
                  check -> {
                    Versioned<?> found = now.checks().get(check.id());
                    if (found != null && found.createIndex() == index) {
                      registered("check", check.id(), found, index, on, lines);
                    }
                  });
        }
      }
      case Command.DeregisterNode c ->
          deregistered("node", c.node(), entry(before, c.node()), "", lines);
      case Command.DeregisterService c -> {
        NodeEntry was = entry(before, c.node());
        Object service = was == null ? null : was.services().get(c.serviceId());
        deregistered("service", c.serviceId(), service, on(c.node()), lines);
      }
      case Command.DeregisterCheck c -> {
        NodeEntry was = entry(before, c.node());
        Object check = was == null ? null : was.checks().get(c.checkId());
        deregistered("check", c.checkId(), check, on(c.node()), lines);
      }
      case Command.Transaction c -> {
        for (Operation each : c.operations()) {
          Command change = each.change();
          if (change != null) {
            lines.addAll(lines(change, before, after, index));
          }
        }
      }
      default -> {} // other commands do not change the registry
    }
    return lines;
  }

  private @Nullable NodeEntry entry(Snapshot in, String name) {
    // The agent's local state logs the changes to its own node.
    return name.equalsIgnoreCase(agent.node()) ? null : in.registry().node(name).orElse(null);
  }

  private static String on(String node) {
    return " node=" + LogText.value(node);
  }

  private static void registered(
      String what,
      String id,
      @Nullable Versioned<?> found,
      long index,
      String on,
      List<String> lines) {
    if (found != null && found.modifyIndex() == index) {
      String how = found.createIndex() == index ? " registered" : " changed";
      lines.add(line(what + how, id, on));
    }
  }

  private static void deregistered(
      String what, String id, @Nullable Object was, String on, List<String> lines) {
    if (was != null) {
      lines.add(line(what + " deregistered", id, on));
    }
  }

  private static String line(String what, String id, String on) {
    return what + " id=" + LogText.value(id) + on + " source=catalog_api";
  }
}
