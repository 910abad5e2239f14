package io.discovery.api;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.ResponsePart;
import io.discovery.catalog.Command;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.registry.Service;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a server sends for the blocking queries that a client agent forwards. */
class AnswerDifferencesTest {
  private static final String WEB = "/v1/health/service/web?index=1";

  private final ReceivedAnswers client = new ReceivedAnswers();

  private static void register(RunningApi server, int node, int port) {
    server.catalog.submit(
        new Command.Register(
            Node.ofAgent("web-" + node, "", "10.1." + node / 250 + "." + node % 250),
            false,
            List.of(Service.of("web", "web", port)),
            List.of()));
  }

  private static ForwardedResponse ask(RunningApi server, ForwardedRequest.Header... headers) {
    ForwardedResponse response =
        server
            .api()
            .ask(new ForwardedRequest("GET", WEB, List.of(headers), new byte[0], "client"))
            .join();
    byte[] body = bytes(response);
    return new ForwardedResponse(
        response.status(), response.headers(), new ResponsePart(body, null), "");
  }

  private static byte[] bytes(ForwardedResponse response) {
    return response.body().whole(Integer.MAX_VALUE).toCompletableFuture().join();
  }

  private static Set<String> names(ForwardedResponse response) {
    return response.headers().stream()
        .map(ForwardedRequest.Header::name)
        .collect(Collectors.toSet());
  }

  /** Compares the result with what a released agent gets, and returns the bytes that were sent. */
  private int follow(RunningApi server, String encoding) {
    var accepted = new ForwardedRequest.Header("Accept-Encoding", encoding);
    ReceivedAnswers.Body base = client.acquire(WEB);
    ForwardedResponse sent =
        ask(server, accepted, new ForwardedRequest.Header(SentAnswers.BASE, base.ticket()));
    ForwardedResponse decoded = client.decode(sent, base, false).toCompletableFuture().join();
    ForwardedResponse whole = ask(server, accepted);
    client.release(base);
    assertArrayEquals(whole.body().content(), bytes(decoded));
    assertEquals(names(whole), names(decoded));
    return sent.body().content().length;
  }

  private int bytesOfThreeChanges(int instances, String encoding) {
    try (RunningApi server = new RunningApi()) {
      IntStream.range(0, instances).forEach(node -> register(server, node, 80));
      int _ = follow(server, encoding);
      register(server, 1, 81);
      register(server, instances, 80);
      server.catalog.submit(new Command.DeregisterNode("web-77"));
      return follow(server, encoding);
    }
  }

  /** The second server does not know the client's first base. */
  @ParameterizedTest
  @ValueSource(strings = {"identity", "gzip"})
  void tenTimesTheInstancesCostAtMostTwiceTheBytes(String encoding) {
    int few = bytesOfThreeChanges(200, encoding);
    int many = bytesOfThreeChanges(2_000, encoding);
    assertTrue(many <= 2 * few, few + " and " + many);
  }

  @ParameterizedTest
  @ValueSource(strings = {"identity", "gzip"})
  void anyHistoryGivesTheServersBodies(String encoding) {
    Random random = new Random(1);
    try (RunningApi server = new RunningApi()) {
      register(server, 0, 80);
      for (int step = 0; step < 200; step++) {
        if (random.nextBoolean()) {
          register(server, random.nextInt(12), 1 + random.nextInt(200));
        } else {
          server.catalog.submit(new Command.DeregisterNode("web-" + random.nextInt(12)));
        }
        int _ = follow(server, encoding);
      }
    }
  }

  @Test
  void aThirdLongBodyIsPassedOnWithoutWaitingForItsEnd() {
    var ticket = new ForwardedRequest.Header(SentAnswers.TICKET, "t");
    var endless =
        new ForwardedResponse(
            200, List.of(ticket), new ResponsePart(new byte[1], CompletableFuture::new), "");
    List<CompletableFuture<ForwardedResponse>> decoded =
        Stream.generate(
                () -> client.decode(endless, client.acquire(WEB), false).toCompletableFuture())
            .limit(3)
            .toList();

    assertEquals(
        List.of(false, false, true), decoded.stream().map(CompletableFuture::isDone).toList());
    assertEquals(List.of(), decoded.getLast().join().headers());
  }
}
