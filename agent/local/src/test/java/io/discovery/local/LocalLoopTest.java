package io.discovery.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Topic;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Service;
import io.discovery.catalog.values.Versioned;
import io.discovery.checks.CheckRunners;
import io.discovery.document.secret.CommandLine;
import io.discovery.fixtures.Await;
import io.discovery.local.puppet.PuppetRuns;
import io.discovery.localstate.Settings;
import io.discovery.localstate.checkpoint.Resumption;
import io.discovery.localstate.definition.AnnouncePolicy;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.localstate.definition.Declaration;
import io.discovery.localstate.definition.ServiceDefinition;
import io.discovery.localstate.intervention.Intervention;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalLoopTest {
  private static final String NODE = "web1.example.lan";

  private final Vertx vertx = Vertx.vertx();
  private final CatalogInMemory catalog = new CatalogInMemory();

  private final Path data;
  private LocalLoop loop;

  LocalLoopTest(@TempDir Path data) {
    this.data = data;
    this.loop = loop(vertx, catalog, data);
  }

  @BeforeEach
  void start() {
    var _ = loop.start();
    loop.catalogReady();
    loop.definitionsInEffect(Collections.emptySortedMap(), /* incomplete= */ false);
  }

  @AfterEach
  void stop() throws Exception {
    Await.result(loop.stop());
    Await.result(vertx.close().toCompletionStage());
  }

  private static LocalLoop loop(Vertx vertx, CatalogInMemory catalog, Path data) {
    Node node =
        new Node(
            NODE, "id", "127.0.0.1", Collections.emptySortedMap(), Collections.emptySortedMap());
    return new LocalLoop(
        vertx,
        catalog,
        new CheckRunners(vertx, Path.of("/nonexistent"), "discovery", "127.0.0.1"),
        new PuppetRuns(data.resolve("puppet"), data.resolve("proc")),
        new RegistrationStore(data, true),
        new Settings(node, Declaration.NONE, Duration.ZERO, Duration.ofMillis(100), 5));
  }

  /** Waits until the catalog's entry of the node meets the condition. */
  private void until(Predicate<NodeEntry> condition) throws Exception {
    Topic topic = new Topic.OfNode(NODE);
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(50);
    while (true) {
      var snapshot = catalog.published().snapshot();
      Optional<NodeEntry> node = snapshot.registry().node(NODE);
      if (node.isPresent() && condition.test(node.get())) {
        return;
      }
      CompletableFuture<Boolean> changed = new CompletableFuture<>();
      var _ = catalog.watch(topic, snapshot.indexOf(topic), () -> changed.complete(true));
      assertTrue(changed.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
    }
  }

  private static boolean is(NodeEntry node, String check, CheckStatus status, String output) {
    Versioned<Check> found = node.checks().get(check);
    return found != null
        && found.value().status() == status
        && found.value().output().equals(output);
  }

  private boolean hasService(String id) {
    return catalog
        .published()
        .snapshot()
        .registry()
        .node(NODE)
        .filter(node -> node.services().containsKey(id))
        .isPresent();
  }

  private CheckStatus statusHere(String check) {
    return Objects.requireNonNull(loop.view().checks().get(check), check).status();
  }

  private static CheckDefinition check(String id, String service, CheckKind kind) {
    boolean ttl = kind instanceof CheckKind.Ttl;
    return new CheckDefinition(
        id,
        id,
        "",
        service,
        CheckStatus.CRITICAL,
        kind,
        ttl ? Duration.ZERO : Duration.ofSeconds(1),
        ttl ? Duration.ZERO : Duration.ofSeconds(5));
  }

  private static ServiceDefinition service(String id, CheckDefinition... checks) {
    return new ServiceDefinition(Service.of(id, id, 80), List.of(checks));
  }

  private RegistrationStore.Stored stored() {
    return new RegistrationStore(data, true).read();
  }

  @Test
  void aDeclaredServiceIsRegisteredWithTheStatusOfItsChecks() throws Exception {
    int port;
    try (ServerSocket listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      port = listener.getLocalPort();
      CheckDefinition tcp = check("web_tcp", "web", new CheckKind.Tcp("127.0.0.1", port));
      CheckDefinition script =
          check(
              "web_script",
              "web",
              new CheckKind.Script(CommandLine.of("/bin/sh", "-c", "echo hm; exit 1")));
      loop.definitionsInEffect(
          new TreeMap<>(
              Map.of("web.json", new Declaration(List.of(service("web", tcp, script)), List.of()))),
          /* incomplete= */ false);
      String success = "TCP connect 127.0.0.1:" + port + ": Success";
      until(node -> is(node, "web_tcp", CheckStatus.PASSING, success));
      until(node -> is(node, "web_script", CheckStatus.WARNING, "hm\n"));
    }
    String refused = "dial tcp 127.0.0.1:" + port + ": connect: connection refused";
    until(node -> is(node, "web_tcp", CheckStatus.CRITICAL, refused));
    assertEquals(CheckStatus.CRITICAL, statusHere("web_tcp"));
    loop.definitionsInEffect(Collections.emptySortedMap(), /* incomplete= */ false);
    until(node -> node.services().isEmpty() && node.checks().isEmpty());
  }

  @Test
  void aServiceThatWaitsForAPuppetRunIsAnnouncedWhenTheProcessOfTheRunHasEnded() throws Exception {
    Path process = Files.createDirectories(data.resolve("proc/4711"));
    Files.createDirectories(data.resolve("proc/1"));
    Files.writeString(process.resolve("cmdline"), "puppet agent: applying configuration");
    Path state = Files.createDirectories(data.resolve("puppet"));
    Files.writeString(state.resolve("agent_catalog_run.lock"), "4711");
    ServiceDefinition web =
        new ServiceDefinition(Service.of("web", "web", 80), List.of(), AnnouncePolicy.AFTER_RUN);
    loop.definitionsInEffect(
        new TreeMap<>(Map.of("web.json", new Declaration(List.of(web), List.of()))),
        /* incomplete= */ false);
    until(node -> output(node, "announce:web").contains("in progress"));
    assertTrue(hasService("web"));
    Files.delete(process.resolve("cmdline"));
    Files.delete(process);
    until(node -> !node.checks().containsKey("announce:web"));
    assertTrue(hasService("web"));
  }

  private static String output(NodeEntry node, String check) {
    Versioned<Check> found = node.checks().get(check);
    return found == null ? "" : found.value().output();
  }

  @Test
  void theCatalogContainsARegistrationWhenItsCallCompletes() throws Exception {
    CheckDefinition ttl = check("api_ttl", "api", new CheckKind.Ttl(Duration.ofMinutes(1)));
    Await.result(loop.register(service("api", ttl), false));
    assertTrue(hasService("api"));
    Await.result(loop.report("api_ttl", CheckStatus.PASSING, "well"));
    until(node -> is(node, "api_ttl", CheckStatus.PASSING, "well"));
    Await.result(loop.deregisterService("api"));
    assertFalse(hasService("api"));
    assertEquals(List.of(), stored().services());
  }

  @Test
  void aNewStatusIsInTheCheckpointWhenItsReportCompletes() throws Exception {
    CheckDefinition ttl = check("api_ttl", "api", new CheckKind.Ttl(Duration.ofMinutes(1)));
    Await.result(loop.register(service("api", ttl), false));
    for (CheckStatus each : List.of(CheckStatus.PASSING, CheckStatus.CRITICAL)) {
      Await.result(loop.report("api_ttl", each, ""));
      Resumption crashed = new CheckpointFile(data, "").read(Resumption.FIRST_START, 0);
      assertEquals(
          each, Objects.requireNonNull(crashed.checkpoint().results().get("api_ttl")).status());
    }
  }

  @Test
  void aRegistrationIsStoredBeforeItsCallCompletesAndRemainsAfterARestart() throws Exception {
    CheckDefinition ttl = check("api_ttl", "api", new CheckKind.Ttl(Duration.ofMinutes(1)));
    CheckDefinition beside = check("beside", "api", new CheckKind.Tcp("::1", 1));
    Await.result(loop.register(service("api", ttl), false));
    Await.result(loop.register(beside));
    assertEquals(List.of(service("api", ttl)), stored().services());
    assertEquals(List.of(beside), stored().checks());
    Intervention.Key drained = new Intervention.Key(Intervention.Kind.WEIGHT, "api");
    Await.result(loop.intervene(new Intervention(drained, 0, "", "al", 1, Intervention.NO_EXPIRY)));
    Await.result(loop.report("api_ttl", CheckStatus.PASSING, "well"));
    Path file = data.resolve("registrations.jsonl");
    Files.writeString(file, "broken\n", StandardOpenOption.APPEND);
    Await.result(loop.stop());
    loop = loop(vertx, catalog, data);
    loop.catalogReady();
    CompletionStage<?> begun = loop.start();
    loop.definitionsInEffect(Collections.emptySortedMap(), /* incomplete= */ false);
    Await.result(begun);
    Await.result(loop.register(service("other"), false));
    assertTrue(hasService("api"));
    assertEquals(drained, loop.view().interventions().getFirst().key());
    assertEquals(CheckStatus.PASSING, statusHere("api_ttl"));
    assertTrue(Files.readAllLines(file).contains("broken"), "skipped, not removed");
  }

  @Test
  void aRegistrationCompletesWithoutTheCatalogAndIsSentLater() throws Exception {
    Await.result(loop.register(service("first"), false));
    catalog.unreachable(true);
    Await.result(loop.register(service("second"), false));
    assertFalse(hasService("second"));
    assertTrue(loop.view().services().containsKey("second"));
    catalog.unreachable(false);
    until(node -> node.services().containsKey("second"));
  }

  @Test
  void aChangeThatCannotBeStoredFailsWithTheRemedyAndIsStoredWithTheNextOne() throws Exception {
    Await.result(loop.register(service("old"), false));
    Path file = data.resolve("registrations.jsonl");
    Path aside = Files.move(file, data.resolve("aside"));
    Files.createDirectory(file);
    assertNotPersisted(loop.deregisterService("old"));
    assertNotPersisted(loop.register(service("api"), false));
    assertTrue(hasService("api"));
    Files.delete(file);
    Files.move(aside, file);
    Await.result(loop.register(service("next"), false));
    assertEquals(List.of(service("api"), service("next")), stored().services());
  }

  private void assertNotPersisted(CompletionStage<Void> stage) {
    LocalAgent.NotPersisted cause = Await.failure(LocalAgent.NotPersisted.class, stage);
    assertTrue(String.valueOf(cause.getMessage()).contains("repair " + data));
  }

  @Test
  void deregisteringAnUnknownServiceIsRefused() {
    LocalAgent.Refusal refusal =
        Await.failure(LocalAgent.Refusal.class, loop.deregisterService("nope"));
    assertTrue(refusal.unknown());
  }

  @Test
  void aReloadRestoresADeregisteredServiceThatAFileDeclares() throws Exception {
    loop.definitionsInEffect(
        new TreeMap<>(Map.of("web.json", new Declaration(List.of(service("web")), List.of()))),
        /* incomplete= */ false);
    until(node -> node.services().containsKey("web"));
    Await.result(loop.deregisterService("web"));
    assertFalse(loop.view().services().containsKey("web"));
    Object _ = Await.result(loop.reloaded());
    assertTrue(loop.view().services().containsKey("web"));
  }
}
