package io.discovery.rpc;

import io.discovery.os.Failures;
import io.discovery.os.vertx.NettyChannels;
import io.discovery.raft.Message;
import io.discovery.raft.persistent.Member;
import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Request;
import io.discovery.runtime.WarnOnChange;
import io.discovery.telemetry.metrics.Metric;
import io.discovery.telemetry.metrics.MetricValues;
import io.discovery.tls.Tls;
import io.netty.channel.EventLoop;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The connections to all other servers. Public methods may be called from any thread and return at
 * once. Calls complete on the event loop.
 */
public final class PeerConnections implements ServerConnections, MetricValues.Source {
  private static final System.Logger LOG = System.getLogger("io.discovery.rpc");

  private static final CompletionStage<Reply> NOT_READY =
      Reply.of(Reply.Status.BUSY, "the agent is not ready for requests yet").now();

  /**
   * Maximum number of batches of consensus messages that wait for the event loop. Beyond it,
   * messages are dropped.
   */
  private static final int MAX_BATCHES = 4096;

  private final Connector connector;
  private final TaskBatch tasks;
  private final ServerCertnames servers;
  private final Supplier<PeerIdentity> self;
  private final Map<String, Map<ConnectionPurpose, PeerConnection>> byAddress = new HashMap<>();

  /** See {@link #refusal}; by address. */
  private final Map<String, String> refusals = new ConcurrentHashMap<>();

  private final Map<String, WarnOnChange> loggedRefusals = new HashMap<>();
  private final Map<String, UUID> serverIds = new ConcurrentHashMap<>();
  private final Map<UUID, Long> receivedAt = new ConcurrentHashMap<>();
  private final Queue<List<Message>> unsent = new LinkedBlockingQueue<>(MAX_BATCHES);
  private final RpcCounters calls = new RpcCounters(Metric.RPC_CALLS);
  private final RpcCounters failures = new RpcCounters(Metric.RPC_FAILURES);

  /** The last known leader. Used on the loop only. */
  private @Nullable UUID leader;

  /** Addresses of the members, as the consensus knows them. */
  private volatile Map<UUID, String> addresses = Map.of();

  /** Answers the reverse calls of servers. */
  private volatile Function<Call, CompletionStage<Reply>> handler = _ -> NOT_READY;

  private volatile long patienceMillis;
  private volatile boolean announcesClose = true;

  /**
   * Creates an instance that uses no resources until something is sent.
   *
   * @param vertx returns a Vert.x instance with one event loop that does nothing else; called at
   *     most once
   * @param bindAddress local IP address of the connections; if empty or a wildcard, the system
   *     chooses it
   * @param self returns the current identity of this agent
   * @param tls null if connections are not encrypted
   */
  public PeerConnections(
      Supplier<Vertx> vertx, String bindAddress, Supplier<PeerIdentity> self, @Nullable Tls tls) {
    this.connector = new Connector(vertx, bindAddress, tls, () -> self.get().client());
    this.self = self;
    servers =
        new ServerCertnames(
            tls != null && tls.settings().negotiate() && tls.settings().names().isEmpty());
    tasks = new TaskBatch(all -> connector.loop().runOnContext(_ -> all.run()));
  }

  /**
   * Sets what answers the reverse calls of servers, which arrive on connections that this agent has
   * opened.
   *
   * @param answering called on the event loop; must not block
   */
  public void answerBy(Function<Call, CompletionStage<Reply>> answering) {
    handler = answering;
  }

  /** Returns which certificates are those of servers. */
  public ServerCertnames servers() {
    return servers;
  }

  /** Answers a reverse call of a server. */
  CompletionStage<Reply> answer(Request request) {
    try {
      return handler
          .apply(Call.of(request))
          .exceptionally(failure -> Reply.of(Reply.Status.UNKNOWN, Failures.reason(failure)));
    } catch (IllegalArgumentException e) {
      return Reply.invalid(e).now();
    }
  }

  /** Sets the members of the cluster and their addresses. */
  public void members(List<Member> members) {
    Map<UUID, String> now = new HashMap<>();
    for (Member each : members) {
      if (!each.address().isEmpty()) {
        now.put(each.id(), each.address());
      }
    }
    Map<UUID, String> before = addresses;
    if (before.equals(now)) {
      return;
    }
    addresses = Map.copyOf(now);
    Set<String> gone = new HashSet<>(before.values());
    gone.removeAll(now.values());
    receivedAt.keySet().retainAll(now.keySet());
    if (!gone.isEmpty()) {
      tasks.add(() -> gone.forEach(this::closeRemoved));
    }
  }

  /**
   * Sets the known leader. Calls to the previous leader fail if that one sends nothing any more: no
   * other server can report their outcome.
   *
   * @param silenceMillis longer than a working leader sends nothing, and shorter than an election
   *     timeout
   */
  public void leads(UUID server, long silenceMillis) {
    tasks.add(() -> {
      UUID before = leader;
      leader = server;
      if (before != null && !before.equals(server)) {
        PeerConnection connection =
            byAddress.getOrDefault(address(before), Map.of()).get(ConnectionPurpose.CALLS);
        if (connection != null) {
          connection.leaderReplaced(silenceMillis);
        }
      }
    });
  }

  /** Returns the address of a member, or an empty string. */
  public String address(UUID server) {
    return addresses.getOrDefault(server, "");
  }

  /** Returns the addresses of all members. */
  public Set<String> addresses() {
    return Set.copyOf(addresses.values());
  }

  /** Sends consensus messages, in this order for each receiver. Any message may be lost. */
  public void send(List<Message> messages) {
    boolean queued = unsent.offer(messages);
    EventLoop loop = eventLoop();
    if (loop.inEventLoop()) {
      // At once, so that the other servers work while this one applies entries.
      sendAll();
    } else if (queued) {
      loop.execute(this::sendAll);
    }
  }

  private void sendAll() {
    List<PeerConnection> used = new ArrayList<>();
    for (List<Message> batch = unsent.poll(); batch != null; batch = unsent.poll()) {
      for (Message message : batch) {
        String address = address(message.to());
        if (!address.isEmpty()) {
          PeerConnection connection = connection(address, ConnectionPurpose.of(message));
          connection.send(Frame.newBuilder().setRaft(MessageCodec.encode(message)).build());
          used.add(connection);
        }
      }
    }
    used.forEach(PeerConnection::flush);
  }

  /** Returns the event loop of all connections. */
  public EventLoop eventLoop() {
    return NettyChannels.eventLoop(connector.loop());
  }

  @Override
  public void setPatienceMillis(long millis) {
    patienceMillis = millis;
  }

  long patienceMillis() {
    return patienceMillis;
  }

  @Override
  public CompletionStage<Reply> call(String address, Call call) {
    return call(address, call, null);
  }

  @Override
  public CompletableFuture<Reply> call(String address, Call call, @Nullable Runnable onLate) {
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    calls.add(call.method());
    var _ =
        answer.whenComplete((_, failure) -> {
          if (failure instanceof CallFailure) {
            failures.add(call.method());
          }
        });
    tasks.add(() ->
        connection(address, ConnectionPurpose.CALLS)
            .call(call, self.get().datacenter(), answer, onLate));
    return answer;
  }

  @Override
  public void collect(MetricValues values) {
    calls.collectMetrics(values);
    failures.collectMetrics(values);
  }

  @Override
  public void closeAllExcept(String used, Call probe) {
    tasks.add(() -> {
      for (Map.Entry<String, Map<ConnectionPurpose, PeerConnection>> each :
          List.copyOf(byAddress.entrySet())) {
        if (each.getKey().equals(used)) {
          continue;
        }
        if (each.getValue().values().stream().allMatch(PeerConnection::isIdle)) {
          close(each.getKey());
        } else {
          connection(each.getKey(), ConnectionPurpose.CALLS)
              .call(probe, self.get().datacenter(), new CompletableFuture<>(), null);
        }
      }
    });
  }

  /** Records a message that a server sent on a connection that it has opened. */
  public void received(UUID server) {
    receivedAt.put(server, millis());
  }

  /** Returns the server that last answered at an address, or null. */
  public @Nullable UUID serverAt(String address) {
    return serverIds.get(address);
  }

  /** Returns the time since the last message of a member, ms; -1 if there was none. */
  public long lastContactMillis(UUID server) {
    Long at = receivedAt.get(server);
    return at == null ? -1 : millis() - at;
  }

  private PeerConnection connection(String address, ConnectionPurpose purpose) {
    return byAddress
        .computeIfAbsent(address, _ -> new EnumMap<>(ConnectionPurpose.class))
        .computeIfAbsent(purpose, _ -> new PeerConnection(address, purpose, this, connector));
  }

  /** A leader that has removed itself still answers the calls that it has received. */
  private void closeRemoved(String address) {
    PeerConnection forCalls =
        byAddress.getOrDefault(address, Map.of()).get(ConnectionPurpose.CALLS);
    if (forCalls == null || forCalls.isIdle()) {
      close(address);
      return;
    }
    connector
        .loop()
        .owner()
        .setTimer(
            PeerConnection.SILENCE_MILLIS,
            _ -> {
              if (!addresses.containsValue(address)) {
                close(address);
              }
            });
  }

  private void close(String address) {
    Map<ConnectionPurpose, PeerConnection> connections = byAddress.remove(address);
    if (connections != null) {
      connections.values().forEach(PeerConnection::close);
      loggedRefusals.remove(address);
      refusals.remove(address);
      serverIds.remove(address);
    }
  }

  PeerIdentity self() {
    return self.get();
  }

  /** Returns milliseconds of a monotonic clock. */
  static long millis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /** Records which server a connection has reached. */
  void reached(UUID server, String address) {
    serverIds.put(address, server);
    forgetRefusal(address);
  }

  @Override
  public @Nullable String refusal(String address) {
    return refusals.get(address);
  }

  void forgetRefusal(String address) {
    refusals.remove(address);
  }

  void refused(String address, String why) {
    refusals.put(address, REFUSES.formatted(address, why));
    logUnused(address, why);
  }

  void distrusted(String address, String why) {
    refusals.put(address, "this agent refuses the server at " + address + ": " + why);
    logUnused(address, why);
  }

  /** Logs why a server is not used, once for each reason. */
  void logUnused(String address, String why) {
    loggedRefusals
        .computeIfAbsent(address, _ -> new WarnOnChange(LOG))
        .warn("this agent does not use the server at " + address + ": " + why);
  }

  /** From now on, the servers take a closed connection for a failure, and probe this agent. */
  public void closeUnannounced() {
    announcesClose = false;
  }

  boolean announcesClose() {
    return announcesClose;
  }

  /** Closes all connections. */
  public void close() {
    if (connector.isUsed()) {
      tasks.add(() -> new ArrayList<>(byAddress.keySet()).forEach(this::close));
    }
    connector.close();
  }
}
