package io.discovery.api;

import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.document.Durations;
import io.discovery.os.Failures;
import io.discovery.runtime.Threads;
import io.discovery.snapshots.AutomaticSnapshots;
import io.discovery.snapshots.StoredSnapshot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/snapshot/list} and {@code /v1/snapshot/restore/NAME}: the snapshots that each server
 * takes automatically. The server that receives a request forwards it to the other servers with the
 * parameter {@code local}, with which a server answers for itself alone.
 */
final class StoredSnapshotEndpoints {
  private static final String LOCAL = "local";
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;

  /** Time for a server to read its archives, which it must do for the first list. */
  private static final Duration LIST_TIMEOUT = Duration.ofSeconds(15);

  /** As long as the command line waits for a restore. */
  private static final Duration RESTORE_TIMEOUT = Duration.ofMinutes(10);

  private static final String DISABLED =
      "this server takes no snapshots: set snapshots.every and data_dir to take them";

  private final @Nullable AutomaticSnapshots kept;
  private final ServerView servers;
  private final AgentInfo info;
  private final SnapshotEndpoints snapshots;

  /**
   * @param kept the snapshots of this server; null if it takes none
   */
  StoredSnapshotEndpoints(
      @Nullable AutomaticSnapshots kept,
      ServerView servers,
      AgentInfo info,
      SnapshotEndpoints snapshots) {
    this.kept = kept;
    this.servers = servers;
    this.info = info;
    this.snapshots = snapshots;
  }

  void list(HttpExchange exchange) {
    boolean pretty = exchange.query().has("pretty");
    List<CompletionStage<byte[]>> answers = new ArrayList<>(List.of(ownList(pretty)));
    if (!exchange.query().has(LOCAL)) {
      String target = "/v1/snapshot/list?" + LOCAL + (pretty ? "&pretty" : "");
      otherServers().forEach(each -> answers.add(listOf(each, target)));
    }
    CompletableFuture<?>[] all =
        answers.stream()
            .map(CompletionStage::toCompletableFuture)
            .toArray(CompletableFuture<?>[]::new);
    exchange.after(
        CompletableFuture.allOf(all),
        _ -> {
          JsonText out = exchange.json().list();
          for (CompletionStage<byte[]> each : answers) {
            out.raw(each.toCompletableFuture().join());
          }
          exchange.answer(ResponseContent.json(out.endList()));
        });
  }

  private List<ServerView.Server> otherServers() {
    return servers.servers().stream().filter(each -> !each.id().equals(servers.self())).toList();
  }

  /** Lists the snapshots of this server. Runs on a thread of its own, because it reads files. */
  private CompletionStage<byte[]> ownList(boolean pretty) {
    return CompletableFuture.supplyAsync(
            () -> {
              try {
                JsonText out = new JsonText(pretty);
                write(out, kept == null ? null : kept.status());
                return out.finish();
              } catch (IOException e) {
                throw new IllegalStateException("writing to memory failed", e);
              }
            },
            Threads.virtual("snapshot-list"))
        .completeOnTimeout(
            unavailable(info.identity().nodeName(), "its disk does not answer"),
            LIST_TIMEOUT.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  private void write(JsonText out, AutomaticSnapshots.@Nullable Status status) throws IOException {
    begin(out, info.identity().nodeName(), status == null ? DISABLED : status.problem());
    if (status != null) {
      out.text("Directory", status.directory().toString())
          .text("Every", Durations.format(status.every()))
          .text("Due", Instant.ofEpochMilli(status.dueMillis()).toString())
          .flag("Overdue", status.overdue());
    }
    out.name("Snapshots").list();
    for (StoredSnapshot each : status == null ? List.<StoredSnapshot>of() : status.stored()) {
      out.object()
          .text("Name", each.name())
          .text("Time", Instant.ofEpochMilli(each.timeMillis()).toString())
          .number("Size", each.bytes())
          .number("Index", each.index())
          .text("Cluster", each.cluster())
          .flag("Current", each.cluster().equals(servers.cluster()))
          .flag("Verified", each.verified())
          .end();
    }
    out.endList().end();
  }

  private static void begin(JsonText out, String server, String problem) throws IOException {
    out.object().text("Server", server).text("Trouble", problem);
  }

  private CompletionStage<byte[]> listOf(ServerView.Server server, String target) {
    return ask(server, "GET", target, LIST_TIMEOUT)
        .thenApply(
            response -> {
              String body = new String(response.body().content(), StandardCharsets.UTF_8).strip();
              if (response.status() != OK) {
                throw new HttpProblem(response.status(), body);
              }
              // The answer is a list with one element; return the element.
              return body.substring(1, body.length() - 1).getBytes(StandardCharsets.UTF_8);
            })
        .exceptionally(failure -> unavailable(server.node(), Failures.reason(failure)));
  }

  private static byte[] unavailable(String server, String why) {
    try {
      JsonText out = new JsonText(false);
      begin(out, server, "its snapshots are unknown: " + why);
      return out.name("Snapshots").list().endList().end().finish();
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory failed", e);
    }
  }

  private CompletionStage<ForwardedResponse> ask(
      ServerView.Server server, String method, String target, Duration timeout) {
    if (!server.alive()) {
      return CompletableFuture.failedStage(
          new HttpProblem(NOT_FOUND, "the server has failed or left the cluster"));
    }
    ForwardedRequest request =
        new ForwardedRequest(method, target, List.of(), new byte[0], info.identity().nodeName());
    return servers.ask(server.address(), request, timeout);
  }

  /** Restores a snapshot on the server that has it. */
  void restore(HttpExchange exchange) {
    String name = exchange.tail("Missing snapshot name: /v1/snapshot/list lists the names");
    Path file = kept == null ? null : kept.file(name);
    if (file != null) {
      snapshots.restore(exchange, file);
      return;
    }
    Iterator<ServerView.Server> otherServers =
        exchange.query().has(LOCAL)
            ? List.<ServerView.Server>of().iterator()
            : otherServers().iterator();
    exchange.after(
        restoreRemotely(name, otherServers, ""),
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
              "no server has a snapshot \"%s\"; list them with \"discovery snapshot list\"%s"
                  .formatted(name, failures)));
    }
    ServerView.Server next = otherServers.next();
    String target = "/v1/snapshot/restore/" + PercentEncoding.encodePath(name) + "?" + LOCAL;
    return ask(next, "PUT", target, RESTORE_TIMEOUT)
        .handle(
            (response, failure) -> {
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
