package io.discovery.rolling;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.ReadOptions;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.Check;
import io.discovery.catalog.CheckStatus;
import io.discovery.catalog.RollingState;
import io.discovery.catalog.Service;
import io.discovery.catalog.ShellWords;
import io.discovery.document.Durations;
import io.discovery.localstate.LocalView;
import io.discovery.localstate.rolling.LocalTurn;
import io.discovery.localstate.rolling.LocalTurn.Order;
import io.discovery.localstate.rolling.Turns;
import io.discovery.rolling.RollingJson.LocalTurnJson;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** {@code /v1/agent/rolling}: the turns of this machine, for the command that does the restart. */
record TurnEndpoints(AgentParts agent, TurnLoop turns) implements Endpoints {
  /** The longest wait for the next phase; the command then renews its lease by asking again. */
  private static final Duration WAIT = Duration.ofNanos(Turns.LEASE / 3);

  private static final Duration MAX_TIME = Duration.ofDays(1);
  private static final int CONFLICT = 409;

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/agent/rolling", Route.Scope.AGENT)
        .get("", Permission.NODE_READ, this::list, "This machine's open turns to restart.")
        .put("/begin", Permission.CATALOG_WRITE, this::begin, "Requests a turn to restart.")
        .put(
            "/turn/",
            Permission.CATALOG_WRITE,
            this::step,
            "Takes or awaits a step of a rolling restart.");
  }

  /** The author that the client names, or else the client. */
  static String author(HttpExchange exchange) {
    String given = exchange.query().line("author", RollingState.MAX_TEXT);
    return given.isBlank() ? exchange.request().caller().toString() : given;
  }

  private void list(HttpExchange exchange) {
    exchange.json(
        turns.current().stream()
            .filter(turn -> !turn.phase().isOver())
            .filter(turn -> names(turn.order()).stream().allMatch(exchange::showsLocal))
            .map(LocalTurnJson::of)
            .toList());
  }

  /** The services of a turn; the empty name stands for the node. */
  private List<String> names(Order order) {
    Map<String, Service> services = agent.local().view().services();
    return order.reboot()
        ? List.of("")
        : order.serviceIds().stream()
            .map(services::get)
            .map(it -> it == null ? "" : it.name())
            .toList();
  }

  private void begin(HttpExchange exchange) {
    if (!agent.info().definitionsLoaded()) {
      throw new HttpProblem(503, "the agent has not read its definition files yet; retry");
    }
    Order order = order(exchange);
    names(order).forEach(exchange::requireLocalWrite);
    for (String id : order.serviceIds()) {
      if (!agent.local().view().services().containsKey(id)) {
        throw HttpProblem.bad(
            "This agent has no service with the id \"%s\"; see %s"
                .formatted(id, ShellWords.of("discovery", "why", id)));
      }
    }
    CompletionStage<LocalTurn> begun =
        turns.call(
            order.id(),
            (core, now) -> {
              String refusal = core.begin(order, now);
              if (!refusal.isEmpty()) {
                throw new HttpProblem(CONFLICT, refusal);
              }
            });
    exchange.after(begun, turn -> exchange.json(LocalTurnJson.of(turn)));
  }

  private Order order(HttpExchange exchange) {
    Query query = exchange.query();
    boolean reboot = query.flag("reboot");
    if (reboot == query.has("service")) {
      throw HttpProblem.bad("Write either ?service=ID or ?reboot");
    }
    LocalView view = agent.local().view();
    List<String> ids =
        List.copyOf(reboot ? view.services().keySet() : new TreeSet<>(query.all("service")));
    if (ids.size() > RollingState.MAX_TURNS) {
      throw HttpProblem.bad("A turn has at most %d services".formatted(RollingState.MAX_TURNS));
    }
    // A reboot is not to blame for what has failed before.
    Set<String> failing =
        view.checks().values().stream()
            .filter(check -> reboot && check.status() == CheckStatus.CRITICAL)
            .map(Check::serviceId)
            .collect(Collectors.toSet());
    return new Order(
        UUID.randomUUID().toString(),
        ids,
        ids.stream().filter(id -> !failing.contains(id)).toList(),
        reboot,
        author(exchange),
        query.line("reason", RollingState.MAX_TEXT),
        millis(query, "grace"),
        millis(query, "timeout"),
        System.currentTimeMillis());
  }

  private static long millis(Query query, String name) {
    return Durations.parse(query.text(name))
        .filter(time -> !time.isNegative() && time.compareTo(MAX_TIME) <= 0)
        .orElseThrow(() -> HttpProblem.bad("Invalid " + name + ": write a duration up to 24h"))
        .toMillis();
  }

  private static Duration wait(HttpExchange exchange) {
    Duration given = ReadOptions.of(exchange.query()).maxWait();
    return given.compareTo(WAIT) < 0 ? given : WAIT;
  }

  private void step(HttpExchange exchange) {
    String id = exchange.tail("Missing ID of the turn");
    LocalTurn known = turns.find(id);
    names(known.order()).forEach(exchange::requireLocalWrite);
    String step = exchange.query().text("step");
    exchange.setAudited(!step.equals("await"));
    CompletionStage<LocalTurn> result =
        switch (step) {
          case "await" -> turns.await(id, exchange.query().text("phase"), wait(exchange));
          case "force" -> turns.call(id, (core, now) -> core.force(id, now));
          case "start" -> turns.call(id, (core, now) -> core.start(id, now));
          case "postpone" -> turns.call(id, (core, now) -> core.postpone(id, now));
          case "succeed", "fail" -> turns.end(known.order(), step.equals("succeed"));
          default ->
              throw HttpProblem.bad(
                  "Invalid step: write await, force, start, postpone, succeed or fail");
        };
    exchange.after(result, turn -> exchange.json(LocalTurnJson.of(turn)));
  }
}
