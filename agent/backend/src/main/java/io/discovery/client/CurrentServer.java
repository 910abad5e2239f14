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
  private record Waiter(CompletableFuture<String> result, BooleanSupplier keepsWaiting) {}

  private final LongSupplier clock;
  private final Map<Long, Waiter> waiting = new LinkedHashMap<>();
  private long lastWaiter;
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
    long number = ++lastWaiter;
    waiting.put(number, new Waiter(result, keepsWaiting));
    var _ = result.whenComplete((_, _) -> forget(number));
    return result;
  }

  private synchronized void forget(long number) {
    waiting.remove(number);
  }

  /** Sets the result of a search; null if no server has answered. */
  void set(@Nullable String found) {
    for (Waiter each : replace(found)) {
      if (found != null) {
        each.result().complete(found);
      } else if (!each.keepsWaiting().getAsBoolean()) {
        each.result().completeExceptionally(ServerClient.noServer());
      }
    }
  }

  private synchronized List<Waiter> replace(@Nullable String found) {
    if (found != null && !found.equals(server)) {
      since = clock.getAsLong();
    }
    server = found;
    return List.copyOf(waiting.values());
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
