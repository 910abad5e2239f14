package io.discovery.simulator.answers;

import io.discovery.acl.Caller;
import io.discovery.rpc.Call;
import io.discovery.rpc.CallFailure;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.Reply;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Both ends of a connection for calls, with the timeouts of {@code PeerConnection}. */
final class Connection {
  private static final long CONNECT_NANOS = 2 * Site.SECOND;
  private static final long SILENCE_NANOS = 3 * Site.SECOND;

  /** A call in progress. */
  private static final class Pending {
    final Call call;
    final CompletableFuture<Reply> answer = new CompletableFuture<>();
    boolean late;

    Pending(Call call) {
      this.call = call;
    }
  }

  private record Established(ServerAgent server, PeerIdentity caller, Pipe out, Pipe back) {}

  private final HostProcess process;
  private final Set<Pending> calls = new LinkedHashSet<>();
  private final Map<Pending, CompletableFuture<Reply>> served = new LinkedHashMap<>();
  private @Nullable Established established;
  private boolean lost;
  private long receivedAt;

  Connection(HostProcess process, Host server) {
    this.process = process;
    process.after(process.random().between(Site.MILLI, 50 * Site.MILLI), () -> connect(server));
  }

  private void connect(Host to) {
    if (lost) {
      return;
    }
    if (!process.host.reaches(to) || to.has(Host.Fault.PAUSED)) {
      process.after(CONNECT_NANOS, this::lose);
    } else if (to.process instanceof ServerAgent server) {
      Host host = process.host;
      PeerIdentity caller =
          new PeerIdentity(
              host.id,
              host.server ? process.site.cluster : null,
              Host.DATACENTER,
              host.name,
              !host.server,
              new Caller.Host(host.ip, true));
      Established ends =
          new Established(
              server,
              caller,
              new Pipe(process, server.process(), this::lose),
              new Pipe(server.process(), process, () -> closedAtServer(false)));
      established = ends;
      server.process().connections.accepted.add(this);
      receivedAt = process.site.world.now();
      calls.forEach(each -> send(ends, each));
    } else {
      lose();
    }
  }

  CompletableFuture<Reply> call(Call call, @Nullable Runnable onLate) {
    Pending pending = new Pending(call);
    calls.add(pending);
    process.after(Math.max(1, call.timeoutMillis()) * Site.MILLI, () -> timedOut(pending, onLate));
    var _ =
        pending.answer.whenComplete(
            (_, failure) -> {
              if (failure != null) {
                process.after(0, () -> withdraw(pending));
              }
            });
    if (established != null) {
      send(established, pending);
    }
    return pending.answer;
  }

  private void send(Established ends, Pending pending) {
    ends.out()
        .send(
            pending.call.body().length,
            () -> {
              CompletableFuture<Reply> reply =
                  ends.server().called(ends.caller(), pending.call).toCompletableFuture();
              served.put(pending, reply);
              var _ =
                  reply.thenAccept(
                      done -> {
                        served.remove(pending);
                        ends.back().send(done.body().length, () -> received(ends, pending, done));
                      });
            });
  }

  private void received(Established ends, Pending pending, Reply reply) {
    receivedAt = process.site.world.now();
    if (calls.remove(pending)) {
      process.log(
          () ->
              "%s at %s: %s %s"
                  .formatted(
                      pending.call,
                      ends.server().process().host.name,
                      reply.status(),
                      reply.isDone() ? reply.body().length : reply.text()));
      pending.answer.complete(reply);
    }
  }

  private void timedOut(Pending pending, @Nullable Runnable onLate) {
    if (pending.answer.isDone()) {
      return;
    }
    pending.late = true;
    if (onLate == null) {
      fail(pending, "no answer in time");
    } else {
      onLate.run();
    }
  }

  private void withdraw(Pending pending) {
    if (calls.remove(pending) && established != null) {
      established
          .out()
          .send(
              0,
              () ->
                  Optional.ofNullable(served.remove(pending))
                      .ifPresent(each -> each.cancel(false)));
      if (pending.late && process.site.world.now() - receivedAt > SILENCE_NANOS) {
        lose();
      }
    }
  }

  private void fail(Pending pending, String why) {
    process.log(() -> pending.call + ": " + why);
    pending.answer.completeExceptionally(new CallFailure(established != null, why));
  }

  private void lose() {
    closeSocket(false);
    List<Pending> all = List.copyOf(calls);
    calls.clear();
    all.forEach(each -> fail(each, "no connection"));
  }

  boolean isLost() {
    return lost;
  }

  void closeIfIdle(Call probe) {
    if (calls.isEmpty()) {
      closeSocket(true);
    } else {
      var _ = call(probe, null);
    }
  }

  void closeSocket(boolean announced) {
    if (!lost && established != null) {
      established.out().close(() -> closedAtServer(announced));
    }
    lost = true;
  }

  void serverEnded() {
    Objects.requireNonNull(established).back().close(this::lose);
  }

  private void closedAtServer(boolean announced) {
    Established ends = Objects.requireNonNull(established);
    List.copyOf(served.values()).forEach(each -> each.cancel(false));
    ends.back().close(() -> {});
    if (ends.server().process().connections.accepted.remove(this) && !announced) {
      ends.server().disconnected(ends.caller());
    }
  }
}
