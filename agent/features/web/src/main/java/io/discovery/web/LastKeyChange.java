package io.discovery.web;

import io.discovery.acl.Requirement;
import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.parts.AgentParts;
import io.discovery.backend.access.AuditEvent;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.catalog.acl.AclRule.Resource;
import io.discovery.runtime.Stages;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * {@code /v1/audit/key/KEY}: the write that gave a key its value. It is in the audit log of the
 * server that received it, so all servers are asked.
 */
record LastKeyChange(AgentParts agent) implements Endpoints {
  private static final String PATH = "/v1/audit/key/";

  /** Asks for a write by its index, in the log of one server alone. */
  private static final String LOCAL = "local";

  /** Enough to read the four files of a full log from a slow disk. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private record Write(
      String time,
      String client,
      String via,
      String tokenAccessor,
      String action,
      long index,
      String server) {}

  @Override
  public void addTo(Routes routes) {
    routes
        .at(PATH, Route.Scope.CLUSTER_OBJECTS)
        .get("", Permission.KEY_READ, this::find, "Who wrote a key last.");
  }

  private void find(HttpExchange exchange) {
    String key = exchange.tail("Missing key name");
    exchange.require(Requirement.read(Resource.KEY, key));
    Long given = exchange.query().unsigned(LOCAL);
    long index = given == null ? modifyIndex(key) : given;
    exchange.after(
        exchange.access().audit().find(key, index),
        found -> {
          if (found.isPresent()) {
            exchange.json(json(found.get()));
          } else if (given == null) {
            exchange.after(askOthers(key, index), body -> answer(exchange, body));
          } else {
            exchange.answer(ResponseContent.ABSENT);
          }
        });
  }

  private long modifyIndex(String key) {
    return agent
        .state()
        .kv()
        .get(key)
        .orElseThrow(() -> HttpProblem.notFound("no key \"" + key + '"'))
        .modifyIndex();
  }

  private CompletableFuture<Optional<byte[]>> askOthers(String key, long index) {
    String target = PATH + PercentEncoding.encodePath(key) + "?" + LOCAL + "=" + index;

    CompletableFuture<Optional<byte[]>> first = new CompletableFuture<>();
    Consumer<ForwardedResponse> take =
        answer -> {
          if (answer.status() == 200) {
            first.complete(Optional.of(answer.body().content()));
          }
        };
    var _ =
        Stages.all(
                agent.servers().others().stream()
                    .map(each -> agent.ask(each, "GET", target, TIMEOUT).thenAccept(take)))
            .whenComplete((_, _) -> first.complete(Optional.empty()));
    return first;
  }

  private static void answer(HttpExchange exchange, Optional<byte[]> body) {
    exchange.answer(
        body.map(ResponseContent::json)
            .orElseGet(() ->
                ResponseContent.text(
                    404,
                    "cannot tell who last changed this key, because the change is not in the"
                        + " audit log of any reachable server; perhaps the value came from Git"
                        + " or a snapshot, the audit log was rotated, or audit.enabled is"
                        + " false")));
  }

  private Write json(AuditEvent event) {
    return new Write(
        Instant.ofEpochMilli(event.time()).toString(),
        event.client(),
        event.via(),
        event.accessor(),
        event.change().action(),
        event.newIndex(),
        agent.node());
  }
}
