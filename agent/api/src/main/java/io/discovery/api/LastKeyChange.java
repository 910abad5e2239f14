package io.discovery.api;

import io.discovery.acl.Requirement;
import io.discovery.backend.CatalogAccess;
import io.discovery.backend.access.AuditEvent;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.catalog.AclRule.Resource;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * {@code /v1/audit/key/KEY}: the write that gave a key its value. It is in the audit log of the
 * server that received it, so all servers are asked.
 */
record LastKeyChange(CatalogAccess catalog, ServerView servers, String node) {
  static final String PATH = "/v1/audit/key/";

  /** Asks for a write by its index, in the log of one server alone. */
  private static final String LOCAL = "local";

  /** Enough to read the four files of a full log from a slow disk. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  void find(HttpExchange exchange) {
    String key = exchange.tail("Missing key name");
    exchange.require(Requirement.read(Resource.KEY, key));
    Long given = exchange.query().unsigned(LOCAL);
    long index = given == null ? modifyIndex(key) : given;
    exchange.after(
        exchange.access().audit().find(key, index),
        found -> {
          if (found.isPresent()) {
            exchange.answer(ResponseContent.json(write(exchange.json(), found.get())));
          } else if (given == null) {
            exchange.after(askOthers(key, index), body -> answer(exchange, body));
          } else {
            exchange.answer(ResponseContent.ABSENT);
          }
        });
  }

  private long modifyIndex(String key) {
    return catalog
        .published()
        .snapshot()
        .kv()
        .get(key)
        .orElseThrow(() -> HttpProblem.notFound("no key \"" + key + '"'))
        .modifyIndex();
  }

  private CompletableFuture<Optional<byte[]>> askOthers(String key, long index) {
    String target = PATH + PercentEncoding.encodePath(key) + "?" + LOCAL + "=" + index;
    ForwardedRequest request = new ForwardedRequest("GET", target, List.of(), new byte[0], node);
    CompletableFuture<Optional<byte[]>> first = new CompletableFuture<>();
    CompletableFuture<?>[] all =
        servers.servers().stream()
            .filter(each -> !each.id().equals(servers.self()))
            .map(
                each ->
                    servers
                        .ask(each.address(), request, TIMEOUT)
                        .thenAccept(
                            answer -> {
                              if (answer.status() == 200) {
                                first.complete(Optional.of(answer.body().content()));
                              }
                            })
                        .toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new);
    var _ = CompletableFuture.allOf(all).whenComplete((_, _) -> first.complete(Optional.empty()));
    return first;
  }

  private static void answer(HttpExchange exchange, Optional<byte[]> body) {
    exchange.answer(
        body.map(ResponseContent::json)
            .orElseGet(
                () ->
                    ResponseContent.text(
                        404,
                        "no server that answers has this write in its audit log: it came from Git"
                            + " or a snapshot, the log was rotated, or audit.enabled is false")));
  }

  private JsonText write(JsonText out, AuditEvent event) throws IOException {
    return out.object()
        .text("Time", Instant.ofEpochMilli(event.time()).toString())
        .text("Client", event.client())
        .text("Via", event.via())
        .text("TokenAccessor", event.accessor())
        .text("Action", event.change().action())
        .number("Index", event.newIndex())
        .text("Server", node)
        .end();
  }
}
