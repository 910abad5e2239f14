package io.discovery.server;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.backend.CommandFailure;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.RequestForwarder;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.catalog.registry.Check;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.NodeEntry;
import io.discovery.catalog.registry.Registry;
import io.discovery.catalog.registry.Service;
import io.discovery.fixtures.Await;
import io.discovery.fixtures.LogLines;
import io.discovery.tls.TestAuthority;
import io.discovery.tls.Tls;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests client agents with the servers that they use. */
@Timeout(180)
@Tag("slow")
class ClientAgentTest {
  private static final Topic WEB = new Topic.OfService("web");

  @TempDir Path root;

  @Test
  void anAgentReceivesTheServicesOfAnotherAndTheirChanges() throws Exception {
    try (Fleet fleet = new Fleet(root, 3, 3);
        Client one = new Client(fleet, "one");
        Client other = new Client(fleet, "other")) {
      fleet.startAll();
      one.register(80);
      assertNull(other.web(), "the topic was not requested yet");
      Object _ = Fleet.retry(() -> other.catalog.fetch(List.of(WEB)));
      // The server that this agent uses may be slightly behind.
      fleet.await("the other agent has the service", () -> List.of(80).equals(other.web()));
      one.register(81);
      fleet.await("the other agent has the new port", () -> List.of(81).equals(other.web()));
      NodeEntry own = one.catalog.published().snapshot().registry().node("one").orElseThrow();
      assertTrue(
          own.services().values().stream().anyMatch(each -> each.value().port() == 81),
          "the registering agent has the service on its own node");
    }
  }

  @Test
  void anAgentThatReachesNoServerAfterItsStartLogsItOnce() throws Exception {
    try (LogLines log = new LogLines("io.discovery.remote");
        Fleet fleet = new Fleet(root, 3, 3);
        Client _ = new Client(fleet, "one")) {
      List<String> logged = log.lines();
      fleet.await("a warning is logged", () -> !logged.isEmpty());
      assertTrue(logged.getFirst().contains(fleet.addresses.toString()), logged.toString());
      fleet.startAll();
      fleet.await("a server is found", () -> logged.size() > 1);
      assertTrue(logged.get(1).startsWith("server reached"), logged.toString());
    }
  }

  @Test
  void aMissingNameIsCachedUntilItExists() throws Exception {
    try (Fleet fleet = new Fleet(root, 3, 3);
        Client one = new Client(fleet, "one")) {
      fleet.startAll();
      Object _ = Fleet.retry(() -> one.catalog.fetch(List.of(WEB)));
      assertEquals(List.of(), one.web());
      Topic above = new Topic.OfNode("lan");
      Object _ = Fleet.retry(() -> one.catalog.fetch(List.of(above)));
      assertTrue(registry(one, above).nodes().isEmpty());
      Topic address = new Topic.OfAddress("10.0.0.1");
      Object _ = Fleet.retry(() -> one.catalog.fetch(List.of(address)));
      assertNull(registry(one, address).nodeAt("10.0.0.1"));
      one.register(80);
      fleet.await("the service exists", () -> List.of(80).equals(one.web()));
      fleet.await(
          "the address belongs to a node", () -> registry(one, address).nodeAt("10.0.0.1") != null);
      try (Client below = new Client(fleet, "pm.lan")) {
        below.register(81);
        fleet.await("a name below it", () -> registry(one, above).nodes().containsKey("pm.lan"));
      }
    }
  }

  private static Registry registry(Client at, Topic topic) {
    Snapshot known = at.catalog.viewForDns(topic);
    assertNotNull(known);
    return known.registry();
  }

  @Test
  void anAgentNeedsNoServerCertificate() throws Exception {
    TestAuthority authority = new TestAuthority(Files.createDirectory(root.resolve("ca")));
    try (Fleet fleet = new Fleet(root, 3, 3)) {
      Set<String> names =
          fleet.ports.stream().map(port -> "s" + port).collect(Collectors.toUnmodifiableSet());
      fleet.certificates = name -> ServerClusterTest.certified(authority.issue(name), names);
      fleet.startAll();
      Tls own = ServerClusterTest.certified(authority.issue("web.lan"), names);
      try (Client one = new Client(fleet, "one", "one", Duration.ofHours(1), own)) {
        one.answer();
        one.register(80);
        Object _ = Fleet.retry(() -> one.catalog.fetch(List.of(WEB)));
        assertEquals(List.of(80), one.web());
        RequestForwarder agents = fleet.server(0).cluster.agents();
        fleet.await("servers can call the agent", () -> answer(agents, "one").equals("one one"));
      }
    }
  }

  private static String answer(RequestForwarder through, String about) {
    ForwardedResponse answered =
        Await.result(through.ask(ForwardedRequest.about(about, "/", "asker")));
    return answered.about() + " " + new String(answered.body().content(), StandardCharsets.UTF_8);
  }

  @Test
  void anAgentIsReachedThroughEveryServer_andOnlyServersSendItChanges() throws Exception {
    try (Fleet fleet = new Fleet(root, 3, 3);
        Client one = new Client(fleet, "one");
        Client other = new Client(fleet, "other")) {
      fleet.startAll();
      one.answer();
      one.register(80);
      other.register(80);
      for (RequestForwarder each :
          List.of(
              fleet.server(0).cluster.agents(),
              fleet.server(1).cluster.agents(),
              fleet.server(2).cluster.agents(),
              other.catalog)) {
        fleet.await("the agent is found", () -> answer(each, "one").equals("one one"));
        assertEquals(" ", answer(each, "nobody"), "no server has a connection to this agent");
      }
      ForwardedRequest change =
          new ForwardedRequest("PUT", "/", List.of(), new byte[0], "asker", "one");
      assertEquals("one", Await.result(fleet.server(0).cluster.agents().ask(change)).about());
      CompletionException refusal =
          assertThrows(CompletionException.class, () -> other.catalog.ask(change).join());
      assertContains(refusal.toString(), "a client agent may not forward a change");
      assertEquals(RefusalCode.PERMISSION_DENIED, CommandFailure.codeOf(refusal));
      fleet.stop(0);
      RequestForwarder left = fleet.server(1).cluster.agents();
      // After the stop of a server, its entry at another server may be outdated for a moment.
      fleet.await(
          "the agent is found at another server",
          () -> {
            try {
              return answer(left, "one").equals("one one");
            } catch (AssertionError e) {
              return false;
            }
          });
    }
  }

  @Test
  void aTopicThatTakesManyMessagesIsComplete() throws Exception {
    try (Fleet fleet = new Fleet(root, 3, 3);
        Client one = new Client(fleet, "one")) {
      fleet.startAll();
      String note = "x".repeat(100_000);
      for (int i = 0; i < 12; i++) {
        Node on =
            new Node("n" + i, "", "10.0.0.1", new TreeMap<>(), new TreeMap<>(Map.of("note", note)));
        Command command =
            new Command.Register(on, false, List.of(Service.of("web", "web", i)), List.of());
        Object _ = Fleet.retry(() -> one.catalog.submit(command));
      }
      Object _ = Fleet.retry(() -> one.catalog.fetch(List.of(WEB)));
      fleet.await(
          "all instances are known", () -> registry(one, WEB).instances("web").size() == 12);
    }
  }

  /** A response that never ends; its next part is always available. */
  private static final class Endless implements ResponsePart.Continuation {
    final CompletableFuture<@Nullable Void> dropped = new CompletableFuture<>();
    final ForwardedResponse answer =
        new ForwardedResponse(200, List.of(), new ResponsePart(new byte[1], this), "");

    @Override
    public CompletionStage<ResponsePart> next() {
      return CompletableFuture.completedStage(answer.body());
    }

    @Override
    public void drop() {
      dropped.complete(null);
    }
  }

  private static final ForwardedRequest SAVE =
      new ForwardedRequest("GET", "/v1/snapshot", List.of(), new byte[0], "one");

  @Test
  void aBlockingQueryDoesNotBeginItsWaitAgainOnTheNextServer() throws Exception {
    try (Fleet fleet = new Fleet(root, 1, 1);
        Client one = new Client(fleet, "one")) {
      fleet.start(0);
      one.register(80);
      List<String> targets = new CopyOnWriteArrayList<>();
      fleet.http =
          request -> {
            targets.add(request.target());
            return new CompletableFuture<>();
          };
      String target = "/v1/kv/k?index=7&wait=100ms";
      var _ = one.catalog.ask(new ForwardedRequest("GET", target, List.of(), new byte[0], "one"));
      fleet.await("the server has the query", () -> !targets.isEmpty());
      long end = System.nanoTime() + Duration.ofMillis(100).toNanos();
      fleet.await("its wait time is over", () -> System.nanoTime() - end > 0);
      fleet.stop(0);
      fleet.start(0);
      fleet.await("the query is repeated", () -> targets.size() > 1);
      assertEquals("/v1/kv/k?index=7&wait=1ms", targets.getLast());
    }
  }

  @Test
  void theServerReleasesALongResponseThatIsDropped() throws Exception {
    try (Fleet fleet = new Fleet(root, 1, 1);
        Client one = new Client(fleet, "one")) {
      fleet.start(0);
      one.register(80);
      Endless endless = new Endless();
      fleet.http = _ -> CompletableFuture.completedFuture(endless.answer);
      Await.result(one.catalog.ask(SAVE)).body().drop();
      Object _ = Await.result(endless.dropped);
    }
  }

  @Test
  void theServerReleasesAResponseThatCompletesDuringItsCancellation() throws Exception {
    try (Fleet fleet = new Fleet(root, 1, 1);
        Client one = new Client(fleet, "one")) {
      fleet.start(0);
      one.register(80);
      Endless endless = new Endless();
      CompletableFuture<@Nullable Void> asked = new CompletableFuture<>();
      fleet.http =
          _ -> {
            asked.complete(null);
            return new CompletableFuture<>() {
              @Override
              public boolean cancel(boolean mayInterrupt) {
                return !complete(endless.answer);
              }
            };
          };
      CompletableFuture<ForwardedResponse> answer = one.catalog.ask(SAVE);
      Object _ = Await.result(asked);
      answer.cancel(false);
      Object _ = Await.result(endless.dropped);
    }
  }

  @Test
  void withoutServersTheLastKnownDataIsUsedUntilTheyReturn() throws Exception {
    try (Fleet fleet = new Fleet(root, 3, 3);
        Client one = new Client(fleet, "one");
        Client strict = new Client(fleet, "strict", Duration.ZERO)) {
      fleet.startAll();
      one.register(80);
      Object _ = Fleet.retry(() -> one.catalog.fetch(List.of(WEB)));
      Object _ = Fleet.retry(() -> strict.catalog.fetch(List.of(WEB)));
      assertEquals(0, one.catalog.ageMillis().orElseThrow());
      fleet.stopAll();
      fleet.await("the failure is detected", () -> one.catalog.ageMillis().orElseThrow() > 0);
      fleet.await("the failure is detected", () -> strict.web() == null);
      assertEquals(List.of(80), one.web());
      assertFalse(one.catalog.published().knownLeader());
      var unknown = one.catalog.fetch(List.of(new Topic.OfService("unknown")));
      CommandFailure why = Await.failure(CommandFailure.class, unknown);
      assertEquals("No known Consul servers", why.getMessage());
      assertEquals(CommandFailure.Kind.NO_SERVER, why.kind());
      fleet.startAll();
      fleet.await("the data is current again", () -> one.catalog.ageMillis().orElseThrow() == 0);
      one.register(81);
      fleet.await("the agent has the new port", () -> List.of(81).equals(strict.web()));
      fleet.await("the agent has the new port", () -> List.of(81).equals(one.web()));
    }
  }

  @Test
  void dnsFollowsAServiceWhoseOutputsAreTooLargeForASubscription() throws Exception {
    try (Fleet fleet = new Fleet(root, 1, 1);
        Client agent = new Client(fleet, "one")) {
      fleet.start(0);
      int nodes = 100;
      for (int i = 0; i < nodes; i++) {
        Command instances = instancesWithOutput("n" + i);
        Object _ = Fleet.retry(() -> fleet.leader().catalog.submit(instances));
      }
      Object _ = Fleet.retry(() -> agent.catalog.fetchForDns(WEB));
      assertEquals(nodes * 100, Objects.requireNonNull(agent.web()).size());
      assertNull(agent.catalog.published(List.of(WEB)), "HTTP must not answer without outputs");

      Object _ = Fleet.retry(() -> fleet.leader().catalog.submit(new Command.DeregisterNode("n0")));
      fleet.await(
          "the change arrives",
          () -> Objects.requireNonNull(agent.web()).size() == (nodes - 1) * 100);
    }
  }

  private static Command instancesWithOutput(String node) {
    List<Service> services =
        IntStream.range(0, 100).mapToObj(i -> Service.of("web" + i, "web", 1 + i)).toList();
    List<Check> checks =
        services.stream()
            .map(it ->
                new Check(
                    it.id(),
                    "page",
                    CheckStatus.PASSING,
                    "",
                    "x".repeat(1_000),
                    it.id(),
                    "web",
                    List.of(),
                    "http",
                    0))
            .toList();
    return new Command.Register(Node.ofAgent(node, "", "192.0.2.1"), false, services, checks);
  }
}
