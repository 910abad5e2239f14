package io.discovery.backend.forwarding;

import java.util.concurrent.CompletableFuture;

/** Forwards requests to an agent that can answer them. Any thread; returns at once. */
public interface RequestForwarder {
  /**
   * Completes with the response, on an unspecified thread; fails with {@link
   * io.discovery.backend.CommandFailure} if there is none. The caller cancels the result if it no
   * longer waits for it.
   */
  CompletableFuture<ForwardedResponse> ask(ForwardedRequest asked);
}
