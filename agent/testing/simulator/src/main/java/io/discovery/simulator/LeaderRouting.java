package io.discovery.simulator;

import io.discovery.catalog.Snapshot;
import io.discovery.raft.retry.AttemptResult;
import io.discovery.raft.retry.RetryPolicy;
import io.discovery.simulator.world.RandomSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Sends requests of clients to the leader, which may be this process or another server, as the
 * agent does. It tries again if a request certainly had no effect, and answers a write after this
 * server has applied it, too.
 */
final class LeaderRouting {
  /** The answer to a write waits no longer than this until the entry is applied here, ns. */
  private static final long MAX_APPLY_DELAY_NANOS = 1_000_000_000;

  /** A request, from the first attempt to its answer. */
  private final class RoutedRequest {
    private final Call request;
    private final RetryPolicy retry;
    private final Consumer<Call> callback;

    RoutedRequest(Call request, Consumer<Call> callback) {
      this.request = request;
      this.callback = callback;
      retry = RetryPolicy.from(clock.now());
    }

    void attempt() {
      UUID leader = process.status().leader();
      Server to = leader == null ? null : server.cluster().find(leader);
      if (to == null) {
        ended(AttemptResult.NO_LEADER);
        return;
      }
      long attempt = nextAttempt++;
      inFlight.put(attempt, this);
      Call call = request.numbered(attempt);
      if (to == server) {
        process.called(server.slot(), call);
      } else {
        server.coverage().add(Coverage.Counter.FORWARDED);
        server.cluster().call(server.slot(), to.slot(), call);
        server.after(
            process, clock.until(clock.now() + retry.left(clock.now())), () -> timedOut(attempt));
      }
    }

    void ended(AttemptResult ending) {
      AttemptResult result = server.seams().ended(ending);
      long pause = retry.pause(clock.now(), result, random.below(1000) / 1000.0);
      if (pause != RetryPolicy.NO_MORE) {
        server.after(process, pause, this::attempt);
      } else if (result == AttemptResult.UNKNOWN) {
        callback.accept(new Call.Unknown(0));
      } else {
        callback.accept(new Call.Refused(0, "there is no leader", null));
      }
    }
  }

  /** An answer that waits until an entry is applied here. */
  private record WaitingAnswer(long index, Runnable complete) {}

  private final Server server;
  private final ServerProcess process;
  private final LocalClock clock;
  private final RandomSource random;
  private final Map<Long, RoutedRequest> inFlight = new HashMap<>();
  private List<WaitingAnswer> waitingAnswers = new ArrayList<>();
  private long nextAttempt;
  private long applied;

  LeaderRouting(Server server, ServerProcess process, LocalClock clock) {
    this.server = server;
    this.process = process;
    this.clock = clock;
    random = server.random();
    // Answers to an earlier process must not match a request of this one.
    nextAttempt = server.world().now();
  }

  /** A client sends a request. */
  void clientRequest(int client, Call request) {
    long value = request instanceof Call.Write write ? Registers.valueIn(write.command()) : 0;
    send(
        request,
        answer -> {
          if (answer instanceof Call.Refused && value != Registers.NO_VALUE) {
            server.checks().writes().refused(value);
          }
          server.endpoint().answer(client, answer.numbered(request.number()));
        });
  }

  /** Sends a request to the leader. */
  void send(Call request, Consumer<Call> callback) {
    new RoutedRequest(request, callback).attempt();
  }

  private void timedOut(long attempt) {
    RoutedRequest routed = inFlight.remove(attempt);
    if (routed != null) {
      routed.ended(AttemptResult.unanswered(true));
    }
  }

  /** The leader, or the server that was taken for it, has answered. */
  void answered(Call answer) {
    RoutedRequest routed = inFlight.remove(answer.number());
    if (routed == null) {
      return;
    }
    switch (answer) {
      case Call.Refused _ -> routed.ended(AttemptResult.NO_LEADER);
      case Call.Unknown _ -> routed.ended(AttemptResult.UNKNOWN);
      case Call.Applied done -> onceApplied(done.index(), () -> routed.callback.accept(done));
      case Call.Renewed _, Call.Shown _ -> routed.callback.accept(answer);
      case Call.Read _, Call.Write _, Call.Renew _ ->
          throw new IllegalStateException("not an answer: " + answer);
    }
  }

  private void onceApplied(long index, Runnable complete) {
    if (index <= applied) {
      complete.run();
      return;
    }
    WaitingAnswer waiter = new WaitingAnswer(index, complete);
    waitingAnswers.add(waiter);
    server.after(
        process,
        MAX_APPLY_DELAY_NANOS,
        () -> {
          if (waitingAnswers.remove(waiter)) {
            complete.run();
          }
        });
  }

  /** This state is visible to readers now. */
  void published(Snapshot snapshot) {
    applied = snapshot.index();
    List<WaitingAnswer> waited = waitingAnswers;
    waitingAnswers = new ArrayList<>();
    for (WaitingAnswer each : waited) {
      if (each.index() <= applied) {
        each.complete().run();
      } else {
        waitingAnswers.add(each);
      }
    }
  }
}
