package io.discovery.client;

import io.discovery.rpc.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Calls the next server when one fails, refuses or is late, and takes the first answer. A late
 * server is not given up before another one has answered: if all are slow, agents that left them
 * would only add handshakes to their load. Any thread.
 */
final class HedgedCall {
  /** Makes one call, which goes on after {@code onLate} has run. */
  interface Sender {
    CompletableFuture<Reply> send(String server, Runnable onLate);
  }

  private final List<String> servers;
  private final Sender sender;
  private final CompletableFuture<ServerClient.Answer> first = new CompletableFuture<>();
  private final List<CompletableFuture<Reply>> calls = new ArrayList<>();

  private final AtomicReference<ServerClient.@Nullable Answer> refusal = new AtomicReference<>();

  private HedgedCall(List<String> servers, Sender sender) {
    this.servers = servers;
    this.sender = sender;
  }

  /**
   * Once the last server has failed or is late, the result is the first refusal, or else a failure.
   */
  static CompletableFuture<ServerClient.Answer> start(List<String> servers, Sender sender) {
    HedgedCall call = new HedgedCall(servers, sender);
    call.send(0);
    return call.first.whenComplete((_, _) -> call.cancel());
  }

  private synchronized void send(int position) {
    if (first.isDone()) {
      return;
    }
    if (position == servers.size()) {
      ServerClient.Answer refused = refusal.get();
      if (refused == null) {
        first.completeExceptionally(ServerClient.noServer());
      } else {
        first.complete(refused);
      }
      return;
    }
    AtomicBoolean passed = new AtomicBoolean();
    Runnable next =
        () -> {
          if (!passed.getAndSet(true)) {
            send(position + 1);
          }
        };
    CompletableFuture<Reply> call = sender.send(servers.get(position), next);
    calls.add(call);
    var _ = call.whenComplete((reply, _) -> completed(position, reply, next));
  }

  private void completed(int position, @Nullable Reply reply, Runnable next) {
    if (reply == null || (reply.isForAnotherServer() && position + 1 < servers.size())) {
      next.run();
    } else if (reply.status() == Reply.Status.REFUSED) {
      // A new server that gossip does not reach knows no agent, while the others do.
      refusal.compareAndSet(null, new ServerClient.Answer(servers.get(position), reply));
      next.run();
    } else {
      first.complete(new ServerClient.Answer(servers.get(position), reply));
    }
  }

  private synchronized void cancel() {
    calls.forEach(each -> each.cancel(false));
  }
}
