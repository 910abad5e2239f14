package io.discovery.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CurrentServerTest {
  private long now;
  private final CurrentServer current = new CurrentServer(() -> now);

  @Test
  void callsWaitForTheSearchAfterAFailure() {
    current.set("a");
    assertTrue(current.suspend("a"));
    assertFalse(current.suspend("a"), "only the first failure starts a search");
    CompletableFuture<String> call = current.get(() -> false);
    assertFalse(call.isDone());
    current.set("b");
    assertEquals("b", call.getNow(""));
  }

  @Test
  void aLateFailureOfTheFormerServerDelaysNoCall() {
    current.set("a");
    current.set("b");
    assertFalse(current.suspend("a"));
    assertEquals("b", current.get(() -> false).getNow(""));
  }

  @Test
  void aSearchWithoutAResultFailsTheCallsThatCannotWait() {
    CompletableFuture<String> request = current.get(() -> false);
    CompletableFuture<String> poll = current.get(() -> true);
    current.set(null);
    assertTrue(request.isCompletedExceptionally());
    current.set("a");
    assertEquals("a", poll.getNow(""));
  }

  @Test
  void aCancelledCallIsForgotten() {
    current
        .get(() -> {
          throw new AssertionError("it is still kept");
        })
        .cancel(false);
    current.set(null);
  }

  @Test
  void theTimeOfUseBeginsWithEachNewServer() {
    current.set("a");
    now += 5_000_000;
    current.set("a");
    assertEquals(5, current.usedMillis());
    current.set("b");
    assertEquals(0, current.usedMillis());
  }
}
