package io.discovery.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.values.Versioned;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An agent without a catalog forwards requests to an agent that has it. Its clients must see no
 * difference, so the tests of the API run again through such an agent.
 */
@Tag("slow")
class ForwardedApiTest {
  @BeforeAll
  static void forwardRequests() {
    RunningApi.forwarding = true;
  }

  @AfterAll
  static void answerRequests() {
    RunningApi.forwarding = false;
  }

  @Nested
  class Responses extends ResponseWriterTest {}

  @Nested
  class BlockingQueries extends BlockingQueriesTest {}

  @Nested
  class Errors extends ErrorsTest {}

  /** Over two hops, as from a client agent to another datacenter. */
  @Nested
  class Differences extends AnswerDifferencesTest {}

  @Nested
  class Limits extends LimitsTest {}

  @Nested
  class ConsulAnswers extends ConsulAnswersTest {}

  @Nested
  class Sessions extends SessionEndpointsTest {}

  @Test
  void aSessionBelongsToTheNodeWhoseAgentReceivedTheRequest() throws Exception {
    try (RunningApi server = new RunningApi()) {
      server.catalog.submit(Samples.register("other", "10.0.0.2"));
      byte[] body = "{\"NodeChecks\": []}".getBytes(StandardCharsets.UTF_8);
      ForwardedRequest request =
          new ForwardedRequest("PUT", "/v1/session/create", List.of(), body, "other");
      ForwardedResponse response = server.answering.ask(request).get(50, TimeUnit.SECONDS);
      assertEquals(200, response.status());
      Collection<Versioned<Session>> all =
          server.catalog.published().snapshot().sessions().all().values();
      assertEquals("other", all.iterator().next().value().node());
    }
  }

  @Test
  void aDisconnectedClientEndsItsForwardedQuery() throws Exception {
    try (RunningApi agent = new RunningApi()) {
      try (var waiting = agent.connect()) {
        waiting
            .getOutputStream()
            .write(
                "GET /v1/kv/a?index=9999&wait=5m HTTP/1.1\r\nHost: x\r\n\r\n"
                    .getBytes(StandardCharsets.UTF_8));
        assertTrue(agent.catalog.watched.tryAcquire(50, TimeUnit.SECONDS));
      }
      agent.catalog.awaitNoWatch();
    }
  }

  @Test
  void blockingQueriesGetWholeBodiesAlthoughDifferencesAreForwarded() throws Exception {
    try (RunningApi agent = new RunningApi()) {
      for (int node = 0; node < 30; node++) {
        agent.catalog.submit(
            new Command.Register(
                Node.ofAgent("n" + node, "", "10.0.0.2"), false, List.of(), List.of()));
        assertEquals(
            agent.get("/v1/catalog/nodes").body(), agent.get("/v1/catalog/nodes?index=1").body());
      }
    }
  }
}
