package io.discovery.datacenters;

import io.discovery.backend.CommandFailure;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.backend.forwarding.ForwardingCodec;
import io.discovery.backend.forwarding.RemoteResponse;
import io.discovery.federation.ConnectionOrder;
import io.discovery.federation.Directory;
import io.discovery.federation.Poll;
import io.discovery.federation.Reachability;
import io.discovery.federation.Update;
import io.discovery.os.Failures;
import io.discovery.rpc.Call;
import io.discovery.rpc.CallFailure;
import io.discovery.rpc.DatacenterConnection;
import io.discovery.rpc.Reply;
import io.discovery.runtime.Futures;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.SerialExecutor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Another datacenter of a server: the connections to it, and the calls over them. Belongs to the
 * {@code datacenters}, except where stated.
 */
final class RemoteDatacenter {
  private static final System.Logger LOG = System.getLogger("io.discovery.datacenters");

  /** Most connections: one in each direction for each server. */
  private static final int MAX_CONNECTIONS = 2 * Directory.MAX_SERVERS;

  /**
   * Timeout of an HTTP request, and of a blocking query, ms. They end before those of client
   * agents.
   */
  private static final int REQUEST_MILLIS = 25_000;

  private static final int BLOCKING_MILLIS = 650_000;

  /** The round-trip time is the lowest of so many, so that the order of datacenters is stable. */
  private static final int SAMPLES = 30;

  final String name;
  final FollowedCatalog catalog;

  /** The addresses at which it has answered. */
  final Set<String> dialed = new HashSet<>();

  private final SerialExecutor thread;
  private final ConnectionOrder<DatacenterConnection> connections = new ConnectionOrder<>();
  private final Map<DatacenterConnection, String> leaders = new HashMap<>();
  private final Deque<Long> roundTrips = new ArrayDeque<>();
  private String problem = "none of its servers has answered since this server started";

  RemoteDatacenter(
      String name, SerialExecutor thread, Supplier<Reachability> reach, Duration maxStale) {
    this.name = name;
    this.thread = thread;
    catalog = new FollowedCatalog(Scheduler.SYSTEM, thread, this::poll, reach, maxStale);
  }

  List<DatacenterConnection> connections() {
    return connections.all();
  }

  boolean isConnectedTo(String node) {
    return leaders.keySet().stream().anyMatch(each -> each.peer().node().equals(node));
  }

  /** Takes the answer to ANNOUNCE. A connection is used from its first one on. */
  void announced(DatacenterConnection connection, String leader, long roundTripNanos) {
    if (leaders.isEmpty()) {
      LOG.log(
          System.Logger.Level.INFO,
          "datacenter reached name=%s server=%s tls=%b"
              .formatted(name, connection.peer().node(), connection.peer().certnames() != null));
    }
    if (leaders.size() >= MAX_CONNECTIONS && !leaders.containsKey(connection)) {
      connection.close("there are too many connections to " + name);
      return;
    }
    leaders.put(connection, leader);
    connections.add(connection);
    if (leader.isEmpty()) {
      connections.avoid(connection);
    }
    if (!connection.peer().dialed().isEmpty()) {
      dialed.add(connection.peer().dialed());
    }
    roundTrips.addLast(roundTripNanos);
    if (roundTrips.size() > SAMPLES) {
      roundTrips.removeFirst();
    }
  }

  void disconnected(DatacenterConnection connection, String why) {
    connections.remove(connection);
    if (leaders.remove(connection) != null && leaders.isEmpty()) {
      problem = "server " + connection.peer().node() + ": " + why;
      LOG.log(
          System.Logger.Level.WARNING,
          "datacenter "
              + name
              + " is unreachable ("
              + problem
              + "); DNS uses the last known data for names that were looked up before");
    }
  }

  /** Records why an attempt to connect has failed. */
  void notReached(String address, String why) {
    problem = address + ": " + why;
  }

  /** Returns the round-trip time, µs; -1 if it is unknown. */
  long roundTripMicros() {
    return roundTrips.isEmpty() ? -1 : TimeUnit.NANOSECONDS.toMicros(Collections.min(roundTrips));
  }

  Reachability reach() {
    String leader =
        leaders.values().stream().filter(each -> !each.isEmpty()).findFirst().orElse("");
    return new Reachability(name, !leaders.isEmpty(), leader, leaders.isEmpty() ? problem : "");
  }

  private CompletableFuture<List<Update>> poll(Poll poll) {
    Call encoded = Polls.call(name, poll);
    CompletableFuture<Answer> call = call(() -> encoded, true);
    CompletableFuture<List<Update>> updates = Polls.updates(Futures.map(call, Answer::reply));
    var _ =
        updates.thenAcceptAsync(all -> connections.answered(call.resultNow().from(), all), thread);
    return updates;
  }

  /**
   * Forwards an HTTP request. Any thread. The caller cancels the result if it no longer waits for
   * it.
   */
  CompletableFuture<ForwardedResponse> forward(ForwardedRequest request) {
    int millis = request.target().contains("index=") ? BLOCKING_MILLIS : REQUEST_MILLIS;
    CompletableFuture<Answer> call =
        call(
            ForwardingCodec.attempts(request, millis, Scheduler.SYSTEM::nanos),
            request.method().equals("GET"));
    return Futures.map(
        call,
        answer ->
            ForwardingCodec.decodeResponse(
                ForwardingCodec.body(answer.reply()),
                ticket -> new RemoteResponse(answer.from()::call, REQUEST_MILLIS, ticket)));
  }

  private record Answer(DatacenterConnection from, Reply reply) {}

  /** Calls the first server that answers. Any thread. Fails with {@link CommandFailure}. */
  private CompletableFuture<Answer> call(Supplier<Call> call, boolean isRead) {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    thread.execute(
        () -> attempt(call, isRead, connections.all().iterator(), reach().problem(), answer));
    return answer;
  }

  private void attempt(
      Supplier<Call> call,
      boolean isRead,
      Iterator<DatacenterConnection> left,
      String lastFailure,
      CompletableFuture<Answer> answer) {
    if (answer.isDone() || !left.hasNext()) {
      answer.completeExceptionally(
          new CommandFailure(
              CommandFailure.Kind.NO_SERVER,
              new Reachability(name, false, "", lastFailure).noPath()));
      return;
    }
    DatacenterConnection connection = left.next();
    CompletableFuture<Reply> sent = connection.call(call.get());
    var _ = answer.whenComplete((_, _) -> sent.cancel(false));
    var _ =
        sent.whenCompleteAsync(
            (reply, failure) -> {
              if (answer.isDone()) {
                return;
              }

              if (failure == null && !(reply.isForAnotherServer() && left.hasNext())) {
                answer.complete(new Answer(connection, reply));
                return;
              }
              connections.avoid(connection);
              String why =
                  "server "
                      + connection.peer().node()
                      + ": "
                      + (failure == null ? reply.text() : Failures.reason(failure));
              boolean mayHaveArrived = failure != null && !CallFailure.isUnsent(failure);
              if (ConnectionOrder.mayRepeat(isRead, mayHaveArrived)) {
                attempt(call, isRead, left, why, answer);
              } else {
                answer.completeExceptionally(
                    new CommandFailure(
                        CommandFailure.Kind.INDETERMINATE,
                        "datacenter " + name + " did not answer: " + why));
              }
            },
            thread);
  }
}
