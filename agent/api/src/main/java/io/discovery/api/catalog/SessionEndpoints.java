package io.discovery.api.catalog;

import io.discovery.acl.CommandRequirements;
import io.discovery.api.http.CatalogRead;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.model.KvJson.Created;
import io.discovery.api.model.KvJson.SessionJson;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.sessions.Session;
import io.discovery.raft.ReadConsistency;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** {@code /v1/session}: sessions, which hold the locks on keys. */
public record SessionEndpoints(AgentParts agent) implements Endpoints {
  private static final String MISSING = "Missing session";

  /** How long a new session waits until the leader has registered the agent's node, s. */
  private static final long REGISTRATION_SECONDS = 2;

  @Override
  public void addTo(Routes routes) {
    routes
        .at("/v1/session/", Route.Scope.CLUSTER_OBJECTS)
        .put("create", Permission.SESSION_WRITE, this::create, "Creates a session.")
        .put("destroy/", Permission.SESSION_WRITE, this::destroy, "Ends a session.")
        .put("renew/", Permission.SESSION_WRITE, this::renew, "Renews a session.")
        .read("info/", Permission.SESSION_READ, this::info, "A session by id.")
        .read("node/", Permission.SESSION_READ, this::node, "The sessions of a node.")
        .read("list", Permission.SESSION_READ, this::list, "All sessions of the datacenter.");
  }

  private void create(HttpExchange exchange) {
    exchange.body(
        HttpLimits.BODY,
        body -> {
          String origin = Objects.requireNonNullElse(exchange.request().originNode(), agent.node());
          Session session =
              new SessionBody(agent.datacenter(), origin, agent.settings().shortestTtl())
                  .read(body);
          boolean early =
              session.node().equalsIgnoreCase(origin)
                  && session.nodeChecks().contains(Check.SERF_HEALTH)
                  && !isMember(agent.state(), session.node());
          create(exchange, session, early);
        });
  }

  /**
   * @param early whether the agent may be so new that the leader has not registered it yet. Then a
   *     refused session is created again after the registration
   */
  private void create(HttpExchange exchange, Session session, boolean early) {
    exchange.after(
        exchange.submit(agent.catalog(), new Command.SessionCreate(session)),
        applied -> {
          if (!(applied.result() instanceof Command.Result.Refused refused)) {
            exchange.json(new Created(session.id()));
          } else if (early) {
            CompletableFuture<Boolean> registered = new CompletableFuture<>();
            awaitMember(exchange, session.node(), registered);
            exchange.after(
                registered.completeOnTimeout(false, REGISTRATION_SECONDS, TimeUnit.SECONDS),
                _ -> create(exchange, session, false));
          } else {
            throw HttpProblem.asConsul(refused.why());
          }
        });
  }

  private void awaitMember(
      HttpExchange exchange, String node, CompletableFuture<Boolean> registered) {
    Snapshot state = agent.state();
    if (isMember(state, node)) {
      registered.complete(true);
    } else if (!registered.isDone()) {
      Topic topic = new Topic.OfNode(node);
      CatalogAccess.Watch watch =
          agent
              .catalog()
              .watch(
                  topic,
                  state.indexOf(topic),
                  () -> exchange.onLoop(() -> awaitMember(exchange, node, registered)));
      var _ = registered.whenComplete((_, _) -> watch.cancel());
    }
  }

  private static boolean isMember(Snapshot state, String node) {
    return state
        .registry()
        .node(node)
        .filter(entry -> entry.checks().containsKey(Check.SERF_HEALTH))
        .isPresent();
  }

  /** Succeeds even if the session does not exist. */
  private void destroy(HttpExchange exchange) {
    String id = exchange.tail(MISSING);
    authorize(
        exchange,
        id,
        ResponseContent.TRUE,
        () ->
            exchange.after(
                exchange.submit(agent.catalog(), new Command.SessionDestroy(id)),
                applied -> exchange.answer(ResponseContent.TRUE)));
  }

  /**
   * Runs the step if the client may write the session. That depends on its node, which a follower
   * may not know yet.
   *
   * @param absent the answer if there is no such session
   */
  private void authorize(HttpExchange exchange, String id, ResponseContent absent, Runnable then) {
    if (exchange.grant().permitted().allows(CommandRequirements.ofSession(id, agent.state()))) {
      then.run();
      return;
    }
    exchange.after(
        agent.catalog().current(ReadConsistency.LEASE),
        _ -> {
          Snapshot state = agent.state();
          if (state.sessions().get(id).isEmpty()) {
            exchange.answer(absent);
            return;
          }
          exchange.require(CommandRequirements.ofSession(id, state));
          then.run();
        });
  }

  private static String notFound(String id) {
    return "Session id '" + id + "' not found";
  }

  private void renew(HttpExchange exchange) {
    String id = exchange.tail(MISSING);
    // Renewals arrive all the time and change nothing.
    exchange.setAudited(false);
    authorize(exchange, id, ResponseContent.text(404, notFound(id)), () -> renew(exchange, id));
  }

  private void renew(HttpExchange exchange, String id) {
    exchange.after(
        agent.backend().renewals().renew(id),
        found -> {
          exchange.json(
              List.of(SessionJson.of(found.orElseThrow(() -> HttpProblem.notFound(notFound(id))))));
        });
  }

  private CatalogRead info(HttpExchange exchange) {
    String id = exchange.tail(MISSING);
    return CatalogRead.ofSessions(
        new Topic.OfSession(id),
        snapshot -> snapshot.sessions().get(id).stream().map(SessionJson::of));
  }

  private CatalogRead node(HttpExchange exchange) {
    String name = exchange.tail("Missing node name");
    return CatalogRead.ofSessions(
        new Topic.SessionsOf(name),
        snapshot -> snapshot.sessions().onNode(name).stream().map(SessionJson::of));
  }

  private CatalogRead list(HttpExchange exchange) {
    return CatalogRead.ofSessions(
        new Topic.AllSessions(),
        snapshot -> snapshot.sessions().all().values().stream().map(SessionJson::of));
  }
}
