package io.discovery.checks;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.OutgoingProxy;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs checks of any kind, one at a time. */
final class CheckRunFixture {
  final Vertx vertx = Vertx.vertx();
  private final CheckRunners runners =
      new CheckRunners(vertx, Path.of("/nonexistent"), "discovery", "127.0.0.1");

  CompletableFuture<CheckResult> start(CheckKind kind, Duration timeout) {
    CheckDefinition check =
        new CheckDefinition(
            "c", "c", "", "", CheckStatus.CRITICAL, kind, Duration.ofSeconds(10), timeout);
    CompletableFuture<CheckResult> result = new CompletableFuture<>();
    CheckRun _ = runners.run(check, result::complete);
    return result;
  }

  CheckResult of(CheckKind kind, Duration timeout) throws Exception {
    return start(kind, timeout).get(60, TimeUnit.SECONDS);
  }

  CheckResult of(CheckKind kind) throws Exception {
    return of(kind, Duration.ofSeconds(40));
  }

  HttpResult of(HttpRequest request) throws Exception {
    CompletableFuture<HttpResult> result = new CompletableFuture<>();
    CheckRun _ =
        runners.request(request, OutgoingProxy.NONE, Duration.ofSeconds(40), result::complete);
    return result.get(60, TimeUnit.SECONDS);
  }

  void close() throws Exception {
    runners.stop().get(60, TimeUnit.SECONDS);
    vertx.close().toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
  }
}
