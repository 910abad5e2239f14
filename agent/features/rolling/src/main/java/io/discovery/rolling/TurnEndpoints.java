package io.discovery.rolling;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Query;
import io.discovery.api.http.ReadOptions;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.json.Json;
import io.discovery.api.parts.AgentParts;
import io.discovery.catalog.alerts.Risk;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import io.discovery.document.Durations;
import io.discovery.document.shell.ShellWords;
import io.discovery.localstate.LocalView;
import io.discovery.rolling.RollingJson.LocalTurnJson;
import io.discovery.rolling.RollingJson.ReportJson;
import io.discovery.rolling.core.LocalTurn;
import io.discovery.rolling.core.Order;
import io.discovery.rolling.core.Turns;
import io.discovery.rolling.part.RollingState;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code /v1/agent/rolling}: the turns of this machine, for the command that does the restart. */
record TurnEndpoints(AgentParts agent, TurnLoop turns) implements Endpoints {
  /** The longest wait for the next phase; the command then renews its lease by asking again. */
  private static final Duration WAIT = Duration.ofNanos(Turns.LEASE / 3);

  private static final Duration MAX_TIME = Duration.ofDays(1);
  private static final int CONFLICT = 409;

  /** Room for the most ids and resources of a turn. */
  private static final int MAX_REPORT_BYTES = 512 * 1024;

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/agent/rolling", Route.Scope.AGENT)
        .get("", Permission.NODE_READ, this::list, "Lists this machine's unfinished turns.")
        .put("/begin", Permission.CATALOG_WRITE, this::begin, "Requests a turn to restart.")
        .put("/change", Permission.CATALOG_WRITE, this::change, "Requests a turn for a Puppet run.")
        .put(
            "/withdraw",
            Permission.CATALOG_WRITE,
            this::withdraw,
            "Ends pending turns that are no longer wanted.")
        .put(
            "/turn/",
            Permission.CATALOG_WRITE,
            this::step,
            "Moves a turn to its next step, or waits for the turn to make progress.");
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
    return order.reboot() ? List.of("") : names(order.serviceIds());
  }

  private List<String> names(List<String> ids) {
    Map<String, Service> services = agent.local().view().services();
    return ids.stream().map(services::get).map(it -> it == null ? "" : it.name()).toList();
  }

  private void begin(HttpExchange exchange) {
    Query query = exchange.query();
    boolean reboot = query.flag("reboot");
    if (reboot == query.has("service")) {
      throw HttpProblem.bad("Write either ?service=ID or ?reboot");
    }
    LocalView view = agent.local().view();
    List<String> ids = ids(reboot ? view.services().keySet() : query.all("service"));
    (reboot ? List.of("") : names(ids)).forEach(exchange::requireLocalWrite);
    for (String id : ids) {
      if (!view.services().containsKey(id)) {
        throw HttpProblem.bad(
            "This agent has no service with the id \"%s\"; to find out why, run: %s"
                .formatted(id, ShellWords.of("discovery", "why", id)));
      }
    }
    // A reboot is not to blame for what has failed before.
    Set<String> failing =
        view.checks().values().stream()
            .filter(check -> reboot && check.status() == CheckStatus.CRITICAL)
            .map(Check::serviceId)
            .collect(Collectors.toSet());
    // The agent's report of its own risks exists only while there are any.
    List<String> awaited =
        ids.stream()
            .filter(id -> !failing.contains(id))
            .filter(id -> !reboot || !id.equals(Risk.SERVICE))
            .toList();
    begin(exchange, ids, awaited, reboot, () -> null);
  }

  /** The ids may be unknown: a run that renames an instance names the old id and the new one. */
  private void change(HttpExchange exchange) {
    List<String> ids = namedIds(exchange);
    Duration runAge = age(exchange.query(), "run-age");
    long catalogAge = age(exchange.query(), "catalog-age").toMillis();
    boolean keeps = exchange.query().flag("keeps");
    begin(
        exchange,
        ids,
        List.of(),
        false,
        () ->
            new Order.PuppetRun(
                ids.stream().filter(id -> turns.health().served(id, runAge)).toList(),
                catalogAge,
                keeps));
  }

  private void withdraw(HttpExchange exchange) {
    List<String> ids = namedIds(exchange);
    String author = exchange.author(RollingState.MAX_TEXT);
    exchange.after(
        turns.run((core, now) -> core.withdraw(ids, author, now)), _ -> exchange.json(true));
  }

  private List<String> namedIds(HttpExchange exchange) {
    List<String> ids = ids(exchange.query().all("service"));
    if (ids.isEmpty()
        || ids.stream().anyMatch(id -> id.isEmpty() || id.length() > RollingState.MAX_TEXT)) {
      throw HttpProblem.bad(
          "Missing or invalid service ID: write ?service=ID with the id of each instance");
    }
    names(ids).forEach(exchange::requireLocalWrite);
    return ids;
  }

  private List<String> ids(Collection<String> given) {
    if (!agent.info().definitionsLoaded()) {
      throw new HttpProblem(503, "the agent has not read its definition files yet; retry");
    }
    List<String> ids = List.copyOf(new TreeSet<>(given));
    if (ids.size() > RollingState.MAX_TURNS) {
      throw HttpProblem.bad(
          "A turn can cover at most %d services".formatted(RollingState.MAX_TURNS));
    }
    return ids;
  }

  /** The health is read on the loop of the turns, because that blocks. */
  private void begin(
      HttpExchange exchange,
      List<String> ids,
      List<String> awaited,
      boolean reboot,
      Supplier<Order.@Nullable PuppetRun> run) {
    Query query = exchange.query();
    String id = UUID.randomUUID().toString();
    String author = exchange.author(RollingState.MAX_TEXT);
    String reason = query.line("reason", RollingState.MAX_TEXT);
    long grace = millis(query, "grace");
    long timeout = millis(query, "timeout");
    long later = query.has("min-healthy") ? millis(query, "min-healthy") : 0;
    long first = query.has("first-min-healthy") ? millis(query, "first-min-healthy") : later;
    CompletionStage<LocalTurn> begun =
        turns.call(
            id,
            (core, now) -> {
              Order.Proof proof = new Order.Proof(turns.health().statuses(ids), first, later);
              long at = System.currentTimeMillis();
              Order order =
                  new Order(
                      id, ids, awaited, reboot, author, reason, grace, timeout, at, proof,
                      run.get());
              String refusal = core.begin(order, now);
              if (!refusal.isEmpty()) {
                throw new HttpProblem(CONFLICT, refusal);
              }
            });
    answer(exchange, begun);
  }

  private static void answer(HttpExchange exchange, CompletionStage<LocalTurn> result) {
    exchange.after(result, turn -> exchange.json(LocalTurnJson.of(turn)));
  }

  /** A cached catalog may be older than any limit of a turn. */
  private static Duration age(Query query, String name) {
    return Durations.parse(query.text(name))
        .filter(time -> !time.isNegative())
        .orElseThrow(() -> HttpProblem.bad("Invalid " + name + ": write a duration such as 30s"));
  }

  static long millis(Query query, String name) {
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
    if (step.equals("report")) {
      exchange.body(MAX_REPORT_BYTES, body -> report(exchange, known.order(), body));
      return;
    }
    answer(
        exchange,
        switch (step) {
          case "await" -> turns.await(id, exchange.query().text("phase"), wait(exchange));
          case "force" -> turns.call(id, (core, now) -> core.force(id, now));
          case "drain" -> turns.call(id, (core, now) -> core.drain(id, now));
          case "start" -> turns.call(id, (core, now) -> core.start(id, now));
          case "postpone" -> turns.call(id, (core, now) -> core.postpone(id, now));
          case "succeed", "fail" -> turns.end(known.order(), step.equals("succeed"));
          default ->
              throw HttpProblem.bad(
                  "Invalid step: write \"await\", \"force\", \"drain\", \"start\", \"postpone\","
                      + " \"succeed\", \"fail\" or \"report\"");
        });
  }

  private void report(HttpExchange exchange, Order order, byte[] body) {
    ReportJson report;
    try {
      report = Json.read(body, ReportJson.class);
    } catch (IllegalArgumentException e) {
      throw HttpProblem.bad("Invalid report: " + e.getMessage());
    }
    answer(exchange, turns.report(order, report.outcome(), report.result().toResult()));
  }
}
