package io.discovery.backend.forwarding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.runtime.Loop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class QueryFollowerTest {
  private static final int MAX_BYTES = 2 * ResponsePart.LONGEST;

  private final List<String> indexes = new ArrayList<>();
  private final List<Duration> wakes = new ArrayList<>();
  private CompletableFuture<ForwardedResponse> asked = new CompletableFuture<>();
  private final QueryFollower<Long> query =
      new QueryFollower<>(
          Duration.ofNanos(100),
          MAX_BYTES,
          (_, body) -> Long.valueOf(new String(body, UTF_8).strip()),
          Long::longValue);

  private final class RecordedLoop implements Loop {
    @Override
    public void wakeWithin(Duration delay) {
      wakes.add(delay);
    }

    @Override
    public void close() {}

    @Override
    public CompletableFuture<@Nullable Void> ended() {
      return new CompletableFuture<>();
    }
  }

  private CompletableFuture<ForwardedResponse> ask(ForwardedRequest request) {
    indexes.add(request.target().replace("/a?wait=1m&index=", ""));
    asked = new CompletableFuture<>();
    return asked;
  }

  private void follow(long now) {
    query.follow(now, new QueryFollower.Owner(this::ask, "n1", new RecordedLoop()), "/a", "1m");
  }

  private void answer(String body) {
    asked.complete(
        new ForwardedResponse(200, List.of(), ResponsePart.of(body.getBytes(UTF_8)), ""));
  }

  @BeforeEach
  void waitAtIndexSeven() {
    follow(0);
    answer("7");
    assertEquals(List.of(Duration.ZERO), wakes);
    assertEquals(new QueryFollower.Answered<>(7L), query.receive(0));
    follow(0);
  }

  @Test
  void noQueryIsSentUntilTheLastResultIsTaken() {
    assertNull(query.receive(1));
    follow(1);
    answer("8");
    follow(2);
    assertEquals(List.of("0", "7"), indexes);
  }

  @Test
  void afterAFailureAndAPauseTheStateIsReadAnew() {
    Exception cause = new IllegalStateException("no leader");
    asked.completeExceptionally(cause);
    assertEquals(new QueryFollower.Failed<Long>(cause), query.receive(10));
    follow(109);
    assertEquals(Duration.ofNanos(1), wakes.getLast());
    assertEquals(List.of("0", "7"), indexes);
    follow(110);
    assertEquals(List.of("0", "7", "0"), indexes);
  }

  @Test
  void aBodyThatTheParserRefusesIsAFailure() {
    answer("eight");
    assertInstanceOf(QueryFollower.Failed.class, query.receive(0));
    assertTrue(query.isPaused(0));
  }

  @Test
  void aBodyInPartsIsReadUpToTheLimit() {
    answer(" ".repeat(MAX_BYTES - 1) + "8");
    assertEquals(new QueryFollower.Answered<>(8L), query.receive(0));
    follow(0);
    answer(" ".repeat(MAX_BYTES) + "9");
    assertInstanceOf(QueryFollower.Failed.class, query.receive(0));
  }

  @Test
  void aCancelledQueryIsReleasedAndHasNoResult() {
    query.cancel();
    assertTrue(asked.isCancelled());
    assertNull(query.receive(0));
    follow(0);
    assertEquals(List.of("0", "7", "0"), indexes);
  }

  @Test
  void aRestartDropsAnAnswerThatHasArrived() {
    answer("8");
    query.restartAfter(0, Duration.ofNanos(500));
    assertNull(query.receive(0));
    assertTrue(query.isPaused(499));
  }
}
