package io.discovery.checks;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.document.secret.Headers;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.OutgoingProxy;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs checks of any kind, one at a time. */
final class CheckRunFixture {
  final Vertx vertx = Vertx.vertx();
  final CheckRunners runners =
      new CheckRunners(vertx, Path.of("/nonexistent"), "discovery", "127.0.0.1");

  static CheckDefinition definition(CheckKind kind, Duration timeout) {
    return new CheckDefinition(
        "c", "c", "", "", CheckStatus.CRITICAL, kind, Duration.ofSeconds(10), timeout);
  }

  static CheckKind.Http get(HttpUrl url, CheckKind.Tls tls) {
    return new CheckKind.Http(url, "GET", Headers.NONE, Secret.EMPTY, true, List.of(), "", tls);
  }

  /** Starts a plain HTTP server, and returns its port. */
  int serve(Handler<HttpServerRequest> handler) throws Exception {
    HttpServer server = vertx.createHttpServer().requestHandler(handler);
    return server.listen(0, "127.0.0.1").await(60, TimeUnit.SECONDS).actualPort();
  }

  CompletableFuture<CheckResult> start(CheckKind kind, Duration timeout) {

    CompletableFuture<CheckResult> result = new CompletableFuture<>();
    CheckRun _ = runners.run(definition(kind, timeout), result::complete);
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
    vertx.close().await(60, TimeUnit.SECONDS);
  }
}
