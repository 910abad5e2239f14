package io.discovery.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.ResponsePart;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** Tests which of three servers' responses counts, and when. */
class ConnectedAgentsTest {
  private static final ForwardedResponse ABSENT =
      new ForwardedResponse(404, List.of(), ResponsePart.END, "");
  private static final ForwardedResponse FOUND =
      new ForwardedResponse(200, List.of(), ResponsePart.END, "web1");

  private final CompletableFuture<ForwardedResponse> one = new CompletableFuture<>();
  private final CompletableFuture<ForwardedResponse> two = new CompletableFuture<>();
  private final CompletableFuture<ForwardedResponse> three = new CompletableFuture<>();
  private final CompletableFuture<ForwardedResponse> first =
      ConnectedAgents.first(List.of(one, two, three));

  @Test
  void theFirstResponseOfTheAgentIsTheResult() {
    one.complete(ABSENT);
    assertFalse(first.isDone());
    two.complete(FOUND);
    assertEquals(FOUND, first.join());
  }

  @Test
  void aResponseOnOneOfTwoConnectionsIsEnough() {
    one.completeExceptionally(new IllegalStateException("an old connection"));
    two.complete(ABSENT);
    assertFalse(first.isDone());
    three.complete(FOUND);
    assertEquals(FOUND, first.join());
  }

  @Test
  void anAgentThatNoServerHasIsAbsent() {
    List.of(one, two, three).forEach(each -> each.complete(ABSENT));
    assertEquals(ABSENT, first.join());
  }

  @Test
  void aFailedServerDoesNotCountAsAnAbsentAgent() {
    one.complete(ABSENT);
    two.completeExceptionally(new IllegalStateException("silent"));
    three.complete(ABSENT);
    CompletionException failure = assertThrows(CompletionException.class, first::join);
    IllegalStateException why = assertInstanceOf(IllegalStateException.class, failure.getCause());
    assertEquals("silent", why.getMessage());
  }
}
