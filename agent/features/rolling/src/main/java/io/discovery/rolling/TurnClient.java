package io.discovery.rolling;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.command.ApiClient;
import io.discovery.command.ApiException;
import io.discovery.command.Deadline;
import io.discovery.command.Response;
import io.discovery.rolling.RollingJson.LocalTurnJson;
import io.discovery.rolling.RollingJson.NodeJson;
import io.discovery.rolling.core.CatalogTurns;
import io.discovery.rolling.core.LocalTurn.Phase;
import io.discovery.rolling.part.Turn;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One turn, as its command sees it. An agent that restarts meanwhile is waited for. */
final class TurnClient {
  /** Longer than a restart of the agent or an election takes. */
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private static final int CONFLICT = 409;
  private static final int UNAVAILABLE = 503;

  private final ApiClient client;
  private @Nullable LocalTurnJson turn;

  /** The restart cannot be done now, and nothing has been restarted. */
  static final class Postponed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Postponed(String why) {
      super(why);
    }
  }

  /** Like {@link Postponed}, because no server can decide. */
  static final class Undecided extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Undecided(String why) {
      super(why);
    }
  }

  TurnClient(ApiClient client) {
    this.client = client;
  }

  /** Asks the agent for a turn, by a route below {@code /v1/agent/rolling}. */
  void begin(String route) {
    Response answer = put(route, null);
    if (answer.status() == CONFLICT) {
      throw new Postponed(answer.text().strip());
    }
    turn = answer.ok().as(LocalTurnJson.class);
  }

  boolean hasBegun() {
    return turn != null;
  }

  LocalTurnJson turn() {
    return Objects.requireNonNull(turn, "the turn has begun");
  }

  Phase phase() {
    return turn().phase();
  }

  String problemOr(String otherwise) {
    return turn().problem().isEmpty() ? otherwise : turn().problem();
  }

  /** Tells the agent that the command still runs, and reads the turn. */
  void renew() {
    step("await");
  }

  /** Reports the end of a Puppet run. */
  void report(RollingJson.ReportJson report) {
    step("report", Json.write(report));
  }

  /** Takes a step of the route {@code /v1/agent/rolling/turn}. */
  void step(String name) {
    step(name, null);
  }

  private void step(String step, byte @Nullable [] body) {
    turn =
        put(PercentEncoding.target("turn/{}?step=", turn().id()) + step, body)
            .ok()
            .as(LocalTurnJson.class);
  }

  private Response put(String route, byte @Nullable [] body) {
    return send("PUT", "/v1/agent/rolling/" + route, body, it -> it != UNAVAILABLE);
  }

  /** Waits while the turn is in that phase, at most until about the time. */
  void awaitEndOf(Phase phase, Duration longest) {
    long end = System.nanoTime() + longest.toNanos();
    while (phase() == phase && end - System.nanoTime() > 0) {
      long millis = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime()) + 1;
      step("await&phase=" + phase.name() + "&wait=" + millis + "ms");
    }
  }

  /** What holds the turn up, according to the servers; empty if they name nothing. */
  String obstacle() {
    String path = PercentEncoding.target("/v1/rolling/node/{}?explain", node());
    Response answer = send("GET", path, null, status -> status < 500);
    return answer.ok().as(NodeJson.class).obstacles().getOrDefault(turn().id(), "");
  }

  /** Whether a server shows the turn's drain. */
  boolean isDrained() {
    return seen().anyMatch(CatalogTurns.Seen::drained);
  }

  /** The digests of the changes that other machines have proved, as far as a server says. */
  List<String> proved() {
    return seen()
        .flatMap(it -> it.proved().stream())
        .filter(
            it -> !it.isEmpty() && !it.equals(Turn.Run.UNPROVED) && !it.equals(Turn.Run.UNCHANGED))
        .toList();
  }

  /**
   * The name of one of the turn's services. Without a server it is an id, which is mostly equal.
   */
  String service() {
    return fromServer("?explain")
        .flatMap(it -> it.names().getOrDefault(turn().id(), List.of()).stream())
        .findFirst()
        .orElse(turn().services().getFirst());
  }

  private Stream<CatalogTurns.Seen> seen() {
    return fromServer("")
        .flatMap(it -> it.catalog().turns().stream())
        .filter(it -> it.id().equals(turn().id()));
  }

  private Stream<NodeJson> fromServer(String query) {
    try {
      Response answer =
          send(
              "GET",
              PercentEncoding.target("/v1/rolling/node/{}", node()) + query,
              null,
              _ -> true);
      return answer.status() == 200 ? Stream.of(answer.as(NodeJson.class)) : Stream.empty();
    } catch (Undecided | ApiException e) {
      return Stream.empty();
    }
  }

  private String node() {
    return client.self().config().nodeName();
  }

  private Response send(String method, String path, byte @Nullable [] body, IntPredicate isFinal) {
    AtomicReference<String> problem = new AtomicReference<>("");
    AtomicReference<@Nullable Response> answer = new AtomicReference<>();
    new Deadline(PATIENCE)
        .until(() -> {
          try {
            Response got = client.send(method, path, body);
            problem.set(got.text().strip());
            answer.set(isFinal.test(got.status()) ? got : null);
          } catch (ApiException e) {
            problem.set(String.valueOf(e.getMessage()));
          }
          return answer.get() != null;
        });
    Response got = answer.get();
    if (got == null) {
      throw new Undecided(String.valueOf(problem.get()));
    }
    return got;
  }
}
