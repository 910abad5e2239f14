package io.discovery.rolling;

import io.discovery.acl.Requirement;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.http.TopicWait;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.rolling.RollingJson.NodeJson;
import io.discovery.rolling.core.CatalogTurns;
import io.discovery.rolling.part.RollingCommands;
import io.discovery.rolling.part.RollingCommands.Decision;
import io.discovery.rolling.part.RollingState;
import io.discovery.rolling.part.Turn;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code /v1/rolling}: the turns of the datacenter, and the decisions of operators. */
record RollingEndpoints(AgentParts agent) implements Endpoints {
  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/rolling/", Route.Scope.CLUSTER)
        .get("status", Permission.SERVICE_READ, this::status, "Rollouts, open turns and pauses.")
        .get("node/", Permission.NODE_READ, this::node, "Lists a node's unfinished turns.")
        .put("pause", Permission.OPERATOR_WRITE, this::pause, "Pauses rollouts.")
        .put("resume", Permission.OPERATOR_WRITE, this::resume, "Ends a pause or a planned outage.")
        .put("allow", Permission.OPERATOR_WRITE, this::allow, "Allows a planned outage.")
        .put("accept", Permission.OPERATOR_WRITE, this::accept, "Accepts a change as intended.")
        .put("release/", Permission.NODE_WRITE, this::release, "Ends a node's turns.");
  }

  private void status(HttpExchange exchange) {
    exchange.requireWholeRegistry();
    agent.whenCurrent(
        exchange, () -> exchange.json(new Rollouts(agent).status(System.currentTimeMillis())));
  }

  private void node(HttpExchange exchange) {
    String node = exchange.tail("Missing node name");
    exchange.require(Requirement.read(Resource.NODE, node));
    if (exchange.query().has("targets") || exchange.query().has("reboot")) {
      exchange.requireWholeRegistry();
    }
    TopicWait.then(
        exchange,
        agent.catalog(),
        () -> CatalogTurns.topics(agent.state(), node),
        () -> exchange.json(turns(exchange, node)));
  }

  private NodeJson turns(HttpExchange exchange, String node) {
    Snapshot state = agent.state();
    Rollouts rollouts = new Rollouts(state, agent);
    Map<String, String> obstacles = new TreeMap<>();
    Map<String, List<String>> names = new TreeMap<>();
    if (exchange.query().has("explain") && exchange.grant().effective().readsRegistry()) {
      RollingState.in(state).of(node).turns().stream()
          .filter(turn -> turn.state() == Turn.State.WAITING)
          .forEach(turn -> obstacles.put(turn.request().id(), rollouts.obstacle(node, turn)));

      RollingState.in(state)
          .of(node)
          .turns()
          .forEach(turn -> names.put(turn.request().id(), List.copyOf(turn.instances().values())));
    }
    if (exchange.query().has("reboot")) {
      obstacles.put(RebootCost.REBOOT, rollouts.obstacleOfReboot(node));
    }
    boolean targets = exchange.query().has("targets");
    return new NodeJson(
        CatalogTurns.of(state, node),
        obstacles,
        names,
        targets ? Targets.of(state, node) : List.of());
  }

  private void pause(HttpExchange exchange) {
    write(exchange, new RollingCommands.Pause(ofKnownService(exchange, "pause")), "");
  }

  private void allow(HttpExchange exchange) {
    long millis = TurnEndpoints.millis(exchange.query(), "for");
    write(
        exchange,
        new RollingCommands.Allow(ofKnownService(exchange, "allow an outage of"), millis),
        "");
  }

  private void accept(HttpExchange exchange) {
    Decision decision = decision(exchange);
    Snapshot state = agent.state();
    // The service may exist only in the turn that has removed it.
    if (state.registry().service(decision.service()).isEmpty()
        && RollingState.in(state).nodes().values().stream()
            .flatMap(it -> it.turns().stream())
            .noneMatch(it -> it.concerns(decision.service()))) {
      throw HttpProblem.bad(
          "There is no service \"%s\"; specify the service whose change is intended"
              .formatted(decision.service()));
    }
    write(exchange, new RollingCommands.Accept(decision), "");
  }

  /** A misspelt name would have no effect on the rollout. */
  private Decision ofKnownService(HttpExchange exchange, String verb) {
    Decision decision = decision(exchange);
    if (!decision.service().isEmpty()
        && agent.state().registry().service(decision.service()).isEmpty()) {
      throw HttpProblem.bad(
          "There is no service \"%s\"; specify an existing service, or omit the name to %s all services"
              .formatted(decision.service(), verb));
    }
    return decision;
  }

  private void resume(HttpExchange exchange) {
    write(
        exchange,
        new RollingCommands.Resume(decision(exchange)),
        "There is no such pause or allowed outage");
  }

  private void release(HttpExchange exchange) {
    String node = exchange.tail("Missing node name");
    write(exchange, new RollingCommands.Release(node, decision(exchange)), "There is no such turn");
  }

  private static Decision decision(HttpExchange exchange) {
    Query query = exchange.query();
    return new Decision(
        query.line("service", RollingState.MAX_TEXT),
        exchange.author(RollingState.MAX_TEXT),
        query.line("reason", RollingState.MAX_TEXT));
  }

  private void write(HttpExchange exchange, Command command, String conflict) {
    exchange.after(
        exchange.submit(agent.catalog(), command),
        applied -> {
          if (applied.result() instanceof Command.Result.Conflict) {
            throw HttpProblem.bad(
                conflict + "; \"discovery rolling status\" lists the pauses and turns");
          }
          exchange.answer(ResponseContent.of(applied.result(), HttpProblem::bad));
        });
  }
}
