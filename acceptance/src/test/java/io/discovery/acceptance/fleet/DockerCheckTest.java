package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.checks.CheckResult;
import io.discovery.checks.CheckRun;
import io.discovery.checks.CheckRunners;
import io.discovery.document.secret.CommandLine;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/** Checks of type {@code docker} with an engine and a container in which no other program runs. */
@Tag("container")
class DockerCheckTest {
  private final Vertx vertx = Vertx.vertx();
  private final CheckRunners runners =
      new CheckRunners(vertx, Path.of("/nonexistent"), "discovery", "127.0.0.1");

  @AfterEach
  void stop() throws Exception {
    runners.stop().get(60, TimeUnit.SECONDS);
    vertx.close().toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
  }

  private CheckResult run(String container, Duration timeout, String... args) throws Exception {
    CheckDefinition check =
        new CheckDefinition(
            "c",
            "c",
            "",
            "",
            CheckStatus.CRITICAL,
            new CheckKind.Docker(container, CommandLine.of(args)),
            Duration.ofSeconds(10),
            timeout);
    CompletableFuture<CheckResult> result = new CompletableFuture<>();
    CheckRun _ = runners.run(check, result::complete);
    return result.get(60, TimeUnit.SECONDS);
  }

  private CheckResult shell(String container, String script) throws Exception {
    return run(container, Duration.ofSeconds(30), "/bin/sh", "-c", script);
  }

  @Test
  void aCheckInAContainerHasTheSameResultsAsOutside() throws Exception {
    String image = Images.made(Products.PROJECT).node();
    String id;
    try (GenericContainer<?> container =
        new GenericContainer<>(DockerImageName.parse(image))
            .withImagePullPolicy(wanted -> false)
            .withLabels(Machine.labels())
            .withCommand("sleep", "600")) {
      container.start();
      id = container.getContainerId();
      CheckResult both = shell(id, "echo well; echo and on >&2");
      assertEquals(CheckStatus.PASSING, both.status());
      // The engine sends the two streams in any order.
      assertEquals(List.of("and on", "well"), both.output().lines().sorted().toList());
      assertEquals(new CheckResult(CheckStatus.WARNING, "hm\n"), shell(id, "echo hm; exit 1"));
      assertEquals(CheckStatus.CRITICAL, shell(id, "exit 2").status());
      CheckResult late = run(id, Duration.ofSeconds(8), "/bin/sh", "-c", "echo begun; sleep 60");
      assertEquals(CheckStatus.CRITICAL, late.status());
      assertTrue(
          late.output().startsWith("Timed out waiting for a result from container"), late.output());
      assertTrue(late.output().endsWith("begun\n"), late.output());
      assertEquals(CheckStatus.PASSING, shell(id, "exit 0").status());
    }
    assertEquals(
        new CheckResult(CheckStatus.CRITICAL, "docker " + id + ": there is no such container"),
        shell(id, "exit 0"));
  }
}
