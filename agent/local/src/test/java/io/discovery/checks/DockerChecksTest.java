package io.discovery.checks;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.document.secret.CommandLine;
import io.discovery.localstate.definition.CheckKind;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks in containers, with a small server in place of the Docker engine. */
class DockerChecksTest {
  private final Vertx vertx = Vertx.vertx();
  private final List<String> requests = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() throws Exception {
    vertx.close().await(50, TimeUnit.SECONDS);
  }

  private Path engine(Path directory) throws Exception {
    Path socket = directory.resolve("engine");
    var _ =
        vertx
            .createHttpServer()
            .requestHandler(request -> request.body().compose(body -> respond(request, body)))
            .listen(SocketAddress.domainSocketAddress(socket.toString()))
            .await(50, TimeUnit.SECONDS);
    return socket;
  }

  private Future<Void> respond(HttpServerRequest request, Buffer body) {
    requests.add((request.method() + " " + request.path() + " " + body).strip());
    Buffer output = Buffer.buffer().appendInt(1 << 24).appendInt(4).appendString("slow");
    return switch (request.path()) {
      case "/containers/web/exec" -> request.response().setStatusCode(201).end("{\"Id\": \"e\"}");
      case "/exec/e/start" -> request.response().end(output);
      case "/exec/e/json" -> request.response().end("{\"ExitCode\": 1}");
      case "/containers/full/exec" ->
          request.response().setStatusCode(500).end("{\"message\": \"no space\"}");
      default -> request.response().setStatusCode(502).end("<html>");
    };
  }

  private CheckResult run(Path socket, String container) throws Exception {
    Dialer dialer = new Dialer(vertx, (_, _) -> Future.failedFuture("no name is needed"));
    CheckKind.Docker kind = new CheckKind.Docker(container, CommandLine.of("check", "-v"));
    CompletableFuture<CheckResult> result = new CompletableFuture<>();
    NetworkProbe<CheckResult> probe =
        new NetworkProbe<>(vertx.getOrCreateContext(), Duration.ofSeconds(40), result::complete);
    DockerRunner runner = new DockerRunner(dialer, "unix://" + socket);
    probe.context().runOnContext(_ -> runner.run(kind, 100, probe));
    return result.get(50, TimeUnit.SECONDS);
  }

  @Test
  void theExitCodeAndTheOutputOfTheProgramAreTheResult(@TempDir Path directory) throws Exception {
    assertEquals(new CheckResult(CheckStatus.WARNING, "slow"), run(engine(directory), "web"));
    assertEquals(
        List.of(
            "POST /containers/web/exec"
                + " {\"AttachStdout\":true,\"AttachStderr\":true,\"Cmd\":[\"check\",\"-v\"]}",
            "POST /exec/e/start {\"Detach\":false}",
            "GET /exec/e/json"),
        requests);
  }

  @Test
  void aRefusalHasTheMessageOfTheEngineOrItsStatus(@TempDir Path directory) throws Exception {
    Path socket = engine(directory);
    assertEquals(CheckResult.critical("docker full: no space"), run(socket, "full"));
    assertEquals(
        CheckResult.critical("docker other: the engine responded with status 502"),
        run(socket, "other"));
  }

  @Test
  void aMissingEngineIsNamed(@TempDir Path directory) throws Exception {
    String output = run(directory.resolve("none"), "web").output();
    assertContains(output, "cannot reach the Docker engine at " + directory);
  }
}
