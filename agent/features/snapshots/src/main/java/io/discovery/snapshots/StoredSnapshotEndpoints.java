package io.discovery.snapshots;

import io.discovery.api.http.Endpoints;
import io.discovery.api.http.HttpExchange;
import io.discovery.api.http.HttpProblem;
import io.discovery.api.http.PercentEncoding;
import io.discovery.api.http.Permission;
import io.discovery.api.http.ResponseContent;
import io.discovery.api.http.Route;
import io.discovery.api.http.Routes;
import io.discovery.api.json.Json;
import io.discovery.api.parts.AgentParts;
import io.discovery.api.parts.ServerView;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.os.Failures;
import io.discovery.runtime.Stages;
import io.discovery.runtime.Threads;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/snapshot/list} and {@code /v1/snapshot/restore/NAME}: the snapshots that each server
 * takes automatically. The server that receives a request forwards it to the other servers with the
 * parameter {@code local}, with which a server answers for itself alone.
 *
 * @param kept the snapshots of this server; null if it takes none
 */
record StoredSnapshotEndpoints(
    AgentParts agent, @Nullable AutomaticSnapshots kept, SnapshotEndpoints snapshots)
    implements Endpoints {
  private static final String LOCAL = "local";
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;

  /** Time for a server to read its archives, which it must do for the first list. */
  private static final Duration LIST_TIMEOUT = Duration.ofSeconds(15);

  /** As long as the command line waits for a restore. */
  private static final Duration RESTORE_TIMEOUT = Duration.ofMinutes(10);

  private static final String DISABLED =
      "this server takes no snapshots, because snapshots.every is 0 or data_dir is not set";

  @Override
  public void addTo(Routes routes) {
    snapshots.addTo(routes);
    routes
        .at("/v1/snapshot/", Route.Scope.CLUSTER)
        .get("list", Permission.MANAGEMENT, this::list, "Automatic snapshots of all servers.")
        .put("restore/", Permission.MANAGEMENT, this::restore, "Restores an automatic snapshot.");
  }

  private void list(HttpExchange exchange) {
    // On a thread of its own, because it reads files.
    CompletableFuture<ServerSnapshotsJson> own =
        CompletableFuture.supplyAsync(this::ownList, Threads.forFiles("snapshot-list"))
            .completeOnTimeout(
                unavailable(agent.node(), "its disk does not answer"),
                LIST_TIMEOUT.toMillis(),
                TimeUnit.MILLISECONDS);
    List<CompletableFuture<ServerSnapshotsJson>> answers = new ArrayList<>(List.of(own));
    otherServers(exchange).forEach(each -> answers.add(listOf(each).toCompletableFuture()));
    exchange.after(
        Stages.all(answers.stream()),
        _ -> exchange.json(answers.stream().map(CompletableFuture::join)));
  }

  private List<ServerView.Server> otherServers(HttpExchange exchange) {
    return exchange.query().has(LOCAL) ? List.of() : agent.servers().others();
  }

  private ServerSnapshotsJson ownList() {
    return kept == null
        ? ServerSnapshotsJson.without(agent.node(), DISABLED)
        : ServerSnapshotsJson.of(agent.node(), kept.status(), agent.servers().cluster());
  }

  private CompletionStage<ServerSnapshotsJson> listOf(ServerView.Server server) {
    return ask(server, "GET", "/v1/snapshot/list?" + LOCAL, LIST_TIMEOUT)
        .thenApply(response -> {
          byte[] body = response.body().content();
          if (response.status() != OK) {
            throw new HttpProblem(
                response.status(), new String(body, StandardCharsets.UTF_8).strip());
          }
          return Json.readList(body, ServerSnapshotsJson.class).getFirst();
        })
        .exceptionally(failure -> unavailable(server.node(), Failures.reason(failure)));
  }

  private static ServerSnapshotsJson unavailable(String server, String why) {
    return ServerSnapshotsJson.without(server, "its snapshots are unknown: " + why);
  }

  private CompletionStage<ForwardedResponse> ask(
      ServerView.Server server, String method, String target, Duration timeout) {
    if (!server.alive()) {
      return CompletableFuture.failedStage(
          new HttpProblem(NOT_FOUND, "the server has failed or left the cluster"));
    }
    return agent.ask(server, method, target, timeout);
  }

  /** Restores a snapshot on the server that has it. */
  private void restore(HttpExchange exchange) {
    String name = exchange.tail("Missing snapshot name: /v1/snapshot/list lists the names");
    exchange.after(
        CompletableFuture.supplyAsync(
            () -> Optional.ofNullable(kept).map(it -> it.file(name)),
            Threads.forFiles("snapshot-list")),
        file -> restore(exchange, name, file.orElse(null)));
  }

  private void restore(HttpExchange exchange, String name, @Nullable Path file) {
    if (file != null) {
      snapshots.restore(exchange, file);
      return;
    }
    exchange.after(
        restoreRemotely(name, otherServers(exchange).iterator(), ""),
        response ->
            exchange.answer(
                ResponseContent.text(
                    response.status(),
                    new String(response.body().content(), StandardCharsets.UTF_8))));
  }

  /**
   * Forwards the restore to the next servers until one has the snapshot.
   *
   * @param failures servers that did not answer, and why
   */
  private CompletionStage<ForwardedResponse> restoreRemotely(
      String name, Iterator<ServerView.Server> otherServers, String failures) {
    if (!otherServers.hasNext()) {
      return CompletableFuture.failedStage(
          HttpProblem.notFound(
              "no server has a snapshot \"%s\"; list the snapshots with \"discovery snapshot list\"%s"
                  .formatted(name, failures)));
    }
    ServerView.Server next = otherServers.next();
    String target = "/v1/snapshot/restore/" + PercentEncoding.encodePath(name) + "?" + LOCAL;
    return ask(next, "PUT", target, RESTORE_TIMEOUT)
        .handle((response, failure) -> {
          if (response != null && response.status() != NOT_FOUND) {
            return CompletableFuture.completedStage(response);
          }
          String why =
              failure == null
                  ? ""
                  : "; %s does not answer: %s".formatted(next.node(), Failures.reason(failure));
          return restoreRemotely(name, otherServers, failures + why);
        })
        .thenCompose(stage -> stage);
  }
}
