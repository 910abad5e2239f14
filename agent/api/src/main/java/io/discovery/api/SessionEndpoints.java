package io.discovery.api;

import io.discovery.acl.CommandRequirements;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.sessions.Renewals;
import io.discovery.catalog.Check;
import io.discovery.catalog.Command;
import io.discovery.catalog.Session;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.Versioned;
import io.discovery.raft.ReadConsistency;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** {@code /v1/session}: sessions, which hold the locks on keys. */
final class SessionEndpoints {
  private static final String MISSING = "Missing session";

  /** How long a new session waits until the leader has registered the agent's node, s. */
  private static final long REGISTRATION_SECONDS = 2;

  private final CatalogAccess catalog;
  private final Renewals renewals;
  private final SessionBody bodies;

  SessionEndpoints(CatalogAccess catalog, Renewals renewals, SessionBody bodies) {
    this.catalog = catalog;
    this.renewals = renewals;
    this.bodies = bodies;
  }

  void create(HttpExchange exchange) {
    exchange.body(
        HttpLimits.BODY,
        body -> {
          String origin = exchange.request().originNode();
          Session session = bodies.read(body, origin);
          boolean early =
              session.node().equalsIgnoreCase(bodies.defaultNode(origin))
                  && session.nodeChecks().contains(Check.SERF_HEALTH)
                  && !isMember(catalog.published().snapshot(), session.node());
          create(exchange, session, early);
        });
  }

  /**
   * @param early whether the agent may be so new that the leader has not registered it yet. Then a
   *     refused session is created again after the registration
   */
  private void create(HttpExchange exchange, Session session, boolean early) {
    exchange.after(
        exchange.submit(catalog, new Command.SessionCreate(session)),
        applied -> {
          if (!(applied.result() instanceof Command.Result.Refused refused)) {
            exchange.answer(
                ResponseContent.json(exchange.json().object().text("ID", session.id()).end()));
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
    Snapshot state = catalog.published().snapshot();
    if (isMember(state, node)) {
      registered.complete(true);
    } else if (!registered.isDone()) {
      Topic topic = new Topic.OfNode(node);
      CatalogAccess.Watch watch =
          catalog.watch(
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
  void destroy(HttpExchange exchange) throws IOException {
    String id = exchange.tail(MISSING);
    authorize(
        exchange,
        id,
        ResponseContent.TRUE,
        () ->
            exchange.after(
                exchange.submit(catalog, new Command.SessionDestroy(id)),
                applied -> exchange.answer(ResponseContent.TRUE)));
  }

  /**
   * Runs the step if the client may write the session. That depends on its node, which a follower
   * may not know yet.
   *
   * @param absent the answer if there is no such session
   */
  private void authorize(
      HttpExchange exchange, String id, ResponseContent absent, HttpExchange.Step then)
      throws IOException {
    if (exchange
        .grant()
        .permitted()
        .allows(CommandRequirements.ofSession(id, catalog.published().snapshot()))) {
      then.run();
      return;
    }
    exchange.after(
        catalog.current(ReadConsistency.LEASE),
        _ -> {
          Snapshot state = catalog.published().snapshot();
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

  void renew(HttpExchange exchange) throws IOException {
    String id = exchange.tail(MISSING);
    // Renewals arrive all the time and change nothing.
    exchange.setAudited(false);
    authorize(exchange, id, ResponseContent.text(404, notFound(id)), () -> renew(exchange, id));
  }

  private void renew(HttpExchange exchange, String id) {
    exchange.after(
        renewals.renew(id),
        found -> {
          List<Versioned<Session>> renewed = found.stream().toList();
          if (renewed.isEmpty()) {
            throw HttpProblem.notFound(notFound(id));
          }
          exchange.answer(list(exchange.json(), renewed));
        });
  }

  CatalogRead info(HttpExchange exchange) {
    String id = exchange.tail(MISSING);
    return CatalogRead.ofSessions(
        new Topic.OfSession(id),
        (snapshot, out) -> list(out, snapshot.sessions().get(id).stream().toList()));
  }

  CatalogRead node(HttpExchange exchange) {
    String name = exchange.tail("Missing node name");
    return CatalogRead.ofSessions(
        new Topic.SessionsOf(name), (snapshot, out) -> list(out, snapshot.sessions().onNode(name)));
  }

  CatalogRead list(HttpExchange exchange) {
    return CatalogRead.ofSessions(
        new Topic.AllSessions(), (snapshot, out) -> list(out, snapshot.sessions().all().values()));
  }

  private static ResponseContent list(JsonText out, Collection<Versioned<Session>> sessions)
      throws IOException {
    out.list();
    for (Versioned<Session> session : sessions) {
      one(out, session);
    }
    return ResponseContent.json(out.endList());
  }

  private static void one(JsonText out, Versioned<Session> versioned) throws IOException {
    Session session = versioned.value();
    out.object()
        .text("ID", session.id())
        .text("Name", session.name())
        .text("Node", session.node())
        .number("LockDelay", session.lockDelay().toNanos())
        .text("Behavior", session.behavior().wireName())
        .text("TTL", session.ttlText())
        .texts("NodeChecks", session.nodeChecks())
        .name("ServiceChecks");
    if (session.serviceChecks().isEmpty()) {
      out.none();
    } else {
      out.list();
      for (String check : session.serviceChecks()) {
        out.object().text("ID", check).text("Namespace", "").end();
      }
      out.endList();
    }
    if (!session.checks().isEmpty()) {
      out.texts("Checks", session.checks());
    }
    out.number("CreateIndex", versioned.createIndex())
        .number("ModifyIndex", versioned.modifyIndex())
        .end();
  }
}
