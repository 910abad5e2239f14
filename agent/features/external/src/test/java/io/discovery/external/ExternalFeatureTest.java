package io.discovery.external;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.discovery.api.FeatureAgent;
import io.discovery.api.RunningApi;
import io.discovery.api.json.Json;
import io.discovery.backend.CommandFailure;
import io.discovery.command.VerbRun;
import io.discovery.external.part.ExternalCommands;
import io.discovery.external.part.ExternalState;
import io.discovery.fixtures.Await;
import io.discovery.fixtures.Exchanges;
import io.discovery.telemetry.log.Logging;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** External services on one server, which leads and runs their checks. */
@Timeout(120)
class ExternalFeatureTest {
  private static final String DB = "'name': 'db', 'node': 'db1.example.lan'";

  @AutoClose private final FeatureAgent server;
  private final Path data;
  private final List<String> log = new CopyOnWriteArrayList<>();

  @AutoClose("run")
  final Runnable listener = Logging.listen("warn", false, _ -> true, log::add);

  ExternalFeatureTest(@TempDir Path data) {
    this.data = data;
    server =
        new FeatureAgent(
            new ExternalFeature(), data, FeatureAgent.Role.SERVER, RunningApi.ACCESS, "");
  }

  private void declare(String file, String keys) {
    server.writeFile(file, "{'external_services': [{" + keys + "}]}");
  }

  private void awaitInstances(String service, String... expected) {
    Await.equal(List.of(expected), () -> instances(service));
  }

  private List<String> instances(String service) {
    return server.parts().state().registry().instances(service).stream()
        .map(it -> it.effectiveAddress() + " " + it.status().wireName())
        .toList();
  }

  private VerbRun external(String... options) {
    return VerbRun.of(new ExternalFeature(), "external " + server.addressOption(), options);
  }

  @Test
  void aDeclarationRegistersItsInstance_untilItsFileIsRemoved() {
    assertEquals("No server declares an external service.\n", external().succeeds());
    declare("db.json", DB);
    awaitInstances("db", "db1.example.lan passing");
    assertEquals(
        "db1.example.lan db - - " + RunningApi.NODE + " /etc/discovery/conf.d/db.json",
        external().succeeds().lines().toList().getLast().replaceAll(" +", " "));
    declare("db.json", DB + ", 'address': '192.0.2.1'");
    awaitInstances("db", "192.0.2.1 passing");
    server.removeFile("db.json");
    awaitInstances("db");
  }

  @Test
  void aBrokenFileWithdrawsNothing() {
    declare("db.json", DB);
    awaitInstances("db", "db1.example.lan passing");
    int number = 0;
    for (String content :
        List.of("", "{'external_services': [{'name': 'db'}]}", "{'external_service': []}")) {
      server.writeFile("db.json", content);
      // Declarations are applied in order, so the later one shows that the earlier one was read.
      String later = "later" + ++number;
      declare("later.json", "'name': '%s', 'node': 'n'".formatted(later));
      awaitInstances(later, "n passing");
      assertEquals(List.of("db1.example.lan passing"), instances("db"), content);
    }
  }

  @Test
  void theRunnerReportsEachChangeOfACheck_whoseSecretsNoClientReads() throws IOException {
    AtomicInteger status = new AtomicInteger(204);
    HttpServer target =
        Exchanges.serve(
            "/",
            exchange -> {
              boolean known = "s3cr3t".equals(exchange.getRequestHeaders().getFirst("Key"));
              Exchanges.respond(exchange, known ? status.get() : 403, "");
            });
    try {
      String check =
          "'http': 'http://127.0.0.1:%s/', 'header': {'Key': ['s3cr3t']}, 'interval': '1s'"
              .formatted(target.getAddress().getPort());
      declare(
          "db.json", "%s, 'run_on': ['%s'], 'check': {%s}".formatted(DB, RunningApi.NODE, check));
      awaitInstances("db", "db1.example.lan passing");
      assertEquals(Map.of("", 1.0), server.metric(ExternalFeature.CHECKS));
      assertEquals(Map.of("", 0.0), server.metric(ExternalFeature.UNCHECKED));
      assertEquals(List.of(), server.feature().faults().getFirst().names());
      String shown = external("-format=json").succeeds() + server.get("/v1/health/service/db");
      assertLacks(shown, "s3cr3t");
      assertStatus(403, server.api.get("/v1/external/runner/" + RunningApi.NODE));
      status.set(500);
      awaitInstances("db", "db1.example.lan critical");
      server.removeFile("db.json");
      Await.equal(Map.of("", 0.0), () -> server.metric(ExternalFeature.CHECKS));
    } finally {
      target.stop(0);
    }
  }

  @Test
  void aLastingRefusalOfResultsIsLoggedOnce() throws IOException {
    try (ServerSocket target = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      declare(
          "db.json",
          "%s, 'run_on': ['%s'], 'check': {'tcp': '127.0.0.1:%s', 'interval': '1s'}"
              .formatted(DB, RunningApi.NODE, target.getLocalPort()));
      awaitInstances("db", "db1.example.lan passing");
      server.api.catalog.failWith(CommandFailure.Kind.REFUSED);
    }
    Await.value(
        () ->
            server.api.catalog.failed.stream()
                .filter(ExternalCommands.Report.class::isInstance)
                .count(),
        reports -> reports >= 3);
    assertEquals(1, log.stream().filter(it -> it.contains("results (injected")).count());
  }

  @Test
  void aServiceThatNoMachineChecksFailsTheVerb_andShowsInWhyAndTheMetric() {
    declare("db.json", DB + ", 'run_on': ['dmz'], 'check': {'args': ['true'], 'interval': '1s'}");
    awaitInstances("db", "db1.example.lan critical");
    external()
        .fails(
            1,
            "db1.example.lan/db is not checked: ",
            "no answer from any candidate (dmz)",
            "its own files");
    assertTrue(server.get("/v1/agent/why/db").contains("on db1.example.lan is not checked"));
    assertEquals(Map.of("", 1.0), server.metric(ExternalFeature.UNCHECKED));
    assertEquals(List.of("db1.example.lan"), server.feature().faults().getFirst().names());
  }

  @Test
  void aDeclarationForTheNodeOfAnAgentHasNoEffect_andSaysSo() {
    declare("db.json", "'name': 'db', 'node': '" + RunningApi.NODE + "'");
    Await.value(this::external, run -> run.status() != 0).fails(1, "the node has an agent");
    assertEquals(List.of(), instances("db"));
  }

  @Test
  void aClientAgentOffersOnlyTheProgramsOfItsOwnFiles_andDeclaresNothing() throws IOException {
    try (FeatureAgent client =
        new FeatureAgent(new ExternalFeature(), Files.createDirectory(data.resolve("client")))) {
      assertEquals(
          List.of(), Await.value(() -> probe(client), ExternalJson.RunnerJson::ready).digests());
      client.writeFile(
          "db.json",
          "{'external_services': [{%s, 'check': {'args': ['true'], 'interval': '1s'}}]}"
              .formatted(DB));
      assertEquals(1, probe(client).digests().size());
      assertEquals(Map.of(), ExternalState.in(client.parts().state()).entries());
    }
  }

  private static ExternalJson.RunnerJson probe(FeatureAgent agent) {
    byte[] answer = agent.get(ExternalEndpoints.PROBE).getBytes(StandardCharsets.UTF_8);
    return Json.read(answer, ExternalJson.RunnerJson.class);
  }
}
