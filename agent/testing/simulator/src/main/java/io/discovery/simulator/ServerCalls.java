package io.discovery.simulator;

import io.discovery.rpc.Reply;
import io.discovery.runtime.Scheduler;
import io.discovery.server.LeaderProxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/** The calls of one process to other servers, over the simulated network. */
final class ServerCalls implements LeaderProxy.Peers {
  private final Server server;
  private final Scheduler scheduler;
  private final Map<Long, CompletableFuture<Reply>> waiting = new HashMap<>();
  private long next;

  ServerCalls(Server server, Scheduler scheduler) {
    this.server = server;
    this.scheduler = scheduler;
    // Replies to an earlier process must not match a call of this one.
    next = server.world.now();
  }

  @Override
  public String address(UUID id) {
    return id.toString();
  }

  @Override
  public CompletionStage<Reply> call(String address, io.discovery.rpc.Call call) {
    Server to = Objects.requireNonNull(server.cluster.find(UUID.fromString(address)));
    long number = next++;
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    waiting.put(number, reply);
    server.coverage().add(Coverage.Counter.FORWARDED);
    server.cluster.call(server.slot, to.slot, new Call.Forwarded(number, call));
    scheduler.after(
        Duration.ofMillis(call.timeoutMillis()),
        () -> {
          if (waiting.remove(number) != null) {
            reply.completeExceptionally(new TimeoutException());
          }
        });
    return reply;
  }

  void replied(long number, Reply reply) {
    CompletableFuture<Reply> call = waiting.remove(number);
    if (call != null) {
      call.complete(reply);
    }
  }
}
