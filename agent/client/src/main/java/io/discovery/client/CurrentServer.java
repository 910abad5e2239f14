package io.discovery.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The server that gets the calls of a client agent, and the calls that wait for one. They do not
 * search by themselves, so that an agent costs the servers one handshake. Any thread.
 */
final class CurrentServer {
  private final LongSupplier clock;
  private final Map<CompletableFuture<String>, BooleanSupplier> waiting = new LinkedHashMap<>();
  private @Nullable String server;
  private long since;

  /**
   * @param clock returns nanoseconds
   */
  CurrentServer(LongSupplier clock) {
    this.clock = clock;
  }

  /**
   * Completes with the server's address. The caller cancels the result if it no longer waits.
   *
   * @param keepsWaiting asked after each search that has found none
   */
  synchronized CompletableFuture<String> get(BooleanSupplier keepsWaiting) {
    if (server != null) {
      return CompletableFuture.completedFuture(server);
    }
    CompletableFuture<String> result = new CompletableFuture<>();
    waiting.put(result, keepsWaiting);
    var _ = result.whenComplete((_, _) -> forget(result));
    return result;
  }

  private synchronized void forget(CompletableFuture<String> result) {
    waiting.remove(result);
  }

  /** Sets the result of a search; null if no server has answered. */
  void set(@Nullable String found) {
    for (var each : replace(found)) {
      if (found != null) {
        each.getKey().complete(found);
      } else if (!each.getValue().getAsBoolean()) {
        each.getKey().completeExceptionally(ServerClient.noServer());
      }
    }
  }

  private synchronized List<Map.Entry<CompletableFuture<String>, BooleanSupplier>> replace(
      @Nullable String found) {
    if (found != null && !found.equals(server)) {
      since = clock.getAsLong();
    }
    server = found;
    return waiting.isEmpty()
        ? List.of()
        : waiting.entrySet().stream().map(Map.Entry::copyOf).toList();
  }

  /** Has calls wait for the next search if that is the current server; returns whether it is. */
  synchronized boolean suspend(String which) {
    boolean current = which.equals(server);
    if (current) {
      server = null;
    }
    return current;
  }

  /** Returns the time since the last server was chosen, ms. */
  synchronized long usedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(clock.getAsLong() - since);
  }
}
