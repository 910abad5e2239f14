package io.discovery.rolling;

import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.OwnApi;
import io.discovery.os.HostConnections;
import io.discovery.rolling.RollingJson.ConnectionJson;
import io.discovery.rolling.RollingJson.TargetJson;
import io.discovery.runtime.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * Opens a TCP connection to an instance of another machine, and closes it without sending anything.
 * The servers supply the address, and only that of an instance in a turn.
 */
final class ConnectEndpoint {
  static final String PATH = "/v1/agent/rolling/connect";

  /** Agents wait one second for each other's answers. A failure is tried again. */
  private static final int TIMEOUT_MILLIS = 600;

  /** Each attempt has a thread, which may hang on a host name. */
  private static final int MAX_ATTEMPTS = 16;

  private final AgentParts agent;
  private final TurnLoop turns;
  private final Semaphore attempts = new Semaphore(MAX_ATTEMPTS);

  ConnectEndpoint(AgentParts agent, TurnLoop turns) {
    this.agent = agent;
    this.turns = turns;
  }

  void addTo(Routes routes) {
    routes
        .at("", Route.Scope.ANY_AGENT)
        .get(
            PATH,
            Permission.DIAGNOSTICS,
            this::answer,
            "Tries to connect to an instance that is in a turn.");
  }

  private void answer(HttpExchange exchange) {
    exchange.requireWholeRegistry();
    String node = exchange.query().text("of");
    String id = exchange.query().text("id");
    if (node.isEmpty() || id.isEmpty()) {
      throw HttpProblem.bad("Missing instance: write ?of=NODE&id=ID");
    }
    OwnApi api = turns.api();
    if (api == null) {
      throw new HttpProblem(503, "the agent is starting; retry");
    }
    exchange.after(
        Targets.fetch(api, node, id),
        found ->
            exchange.after(
                attempt(
                    found.orElseThrow(
                        () -> HttpProblem.notFound("that instance is not in a turn"))),
                exchange::json));
  }

  private CompletableFuture<ConnectionJson> attempt(TargetJson target) {
    if (!attempts.tryAcquire()) {
      throw new HttpProblem(503, "too many connections are being tried; retry");
    }
    return CompletableFuture.supplyAsync(
            () -> new ConnectionJson(target.address(), target.port(), connect(target)),
            Threads.perTask("rolling-connect"))
        .whenComplete((_, _) -> attempts.release());
  }

  private String connect(TargetJson target) {
    try {
      InetAddress own = InetAddress.getByName(agent.info().self().addr());
      return HostConnections.connect(
          target.address(),
          target.port(),
          TIMEOUT_MILLIS,
          (to, millis) -> {
            if (!isOfAnotherMachine(to.getAddress(), own)) {
              throw new IOException("other machines cannot use that address");
            }
            HostConnections.open(to.getAddress().getHostAddress(), to.getPort(), millis).close();
            return "";
          });
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** A loopback address means another agent only in a cluster on one machine. */
  static boolean isOfAnotherMachine(InetAddress address, InetAddress own) {
    return !address.isLinkLocalAddress()
        && !address.isAnyLocalAddress()
        && (!address.isLoopbackAddress() || own.isLoopbackAddress());
  }
}
