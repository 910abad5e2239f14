package io.discovery.server;

import io.discovery.backend.CatalogAccess;
import io.discovery.catalog.FoldedNames;
import io.discovery.raft.Status;
import io.discovery.raft.Timing;
import io.discovery.raft.persistent.Member;
import io.discovery.rpc.Call;
import io.discovery.rpc.PeerConnections;
import io.discovery.rpc.PeerIdentity;
import io.discovery.rpc.Wire;
import io.discovery.rpc.wire.AgentStatus;
import io.discovery.rpc.wire.HeardAgentsReply;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The agents that still talk to a server, whatever gossip says of them. Any thread. */
public final class HeardAgents {
  /** Timeout of the question to another server, ms. The removal of dead machines waits for it. */
  private static final int CALL_MILLIS = 500;

  /** The same for a server that answers heartbeats, and so is busy at most. */
  private static final int BUSY_CALL_MILLIS = 2_000;

  /**
   * A client agent calls every two seconds, or once in as many milliseconds as there are nodes.
   * This is less than gossip takes to give up a silent machine.
   */
  private static final long RECENT_MILLIS = 3_500;

  /** Twice the client agents that a server accepts. */
  private static final int MAX_AGENTS = 10_000;

  /** Time in which an agent with stalling connections has reported to the next server. */
  private static final long STALLING_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final LocalServer local;
  private final CatalogAccess catalog;
  private final PeerConnections connections;
  private final long heartbeatMillis;

  private record LastCall(String name, long at) {}

  /** By the id of the agent; the oldest first. */
  private final LinkedHashMap<UUID, LastCall> calls = new LinkedHashMap<>();

  /** The time of the last such report, by the name of the agent. */
  private final Map<String, Long> stalling = new TreeMap<>();

  HeardAgents(
      LocalServer local, CatalogAccess catalog, PeerConnections connections, Timing timing) {
    heartbeatMillis = TimeUnit.NANOSECONDS.toMillis(timing.heartbeatNanos());
    this.local = local;
    this.catalog = catalog;
    this.connections = connections;
  }

  /**
   * @param status an encoded {@link AgentStatus}
   */
  synchronized void called(PeerIdentity agent, byte[] status) {
    if (status.length > 0
        && stalling.size() < MAX_AGENTS
        && Wire.parse("agent status", AgentStatus::parseFrom, status).getStalling()) {
      stalling.put(agent.principal(), System.nanoTime());
    }
    calls.putLast(agent.server(), new LastCall(agent.principal(), System.nanoTime()));
    if (calls.size() > MAX_AGENTS) {
      calls.pollFirstEntry();
    }
  }

  /** Returns the sorted names of the agents that have lately reported stalling connections. */
  public synchronized List<String> stalling() {
    long now = System.nanoTime();
    stalling.values().removeIf(at -> now - at > STALLING_NANOS);
    return List.copyOf(stalling.keySet());
  }

  synchronized void disconnected(PeerIdentity agent) {
    calls.remove(agent.server());
  }

  /** Returns this server and its agents. */
  synchronized HeardAgentsReply here() {
    long nodes = catalog.published().snapshot().registry().nodes().size();
    long oldest =
        System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(Math.max(RECENT_MILLIS, nodes * 3 / 2));
    calls.values().removeIf(call -> call.at() - oldest < 0);
    HeardAgentsReply.Builder reply =
        HeardAgentsReply.newBuilder().addNodes(FoldedNames.fold(local.identity().principal()));
    calls.forEach(
        (id, call) -> reply.addNodes(id.toString()).addNodes(FoldedNames.fold(call.name())));
    return reply.build();
  }

  /**
   * Returns the ids and folded names of the servers that answer, and of their agents. Either may
   * differ from the node's, by {@code node_id} or a certificate. For the leader; blocks.
   */
  public Set<String> everywhere() {
    Status status = local.status();
    List<CompletableFuture<List<String>>> answers = new ArrayList<>();
    for (Member each : status == null ? List.<Member>of() : status.configuration().members()) {
      long silent = connections.lastContactMillis(each.id());
      if (!each.id().equals(local.self()) && silent >= 0 && silent < RECENT_MILLIS) {
        answers.add(
            ask(
                each.address(),
                silent < Math.max(CALL_MILLIS, 2 * heartbeatMillis)
                    ? BUSY_CALL_MILLIS
                    : CALL_MILLIS));
      }
    }
    Set<String> heard = new HashSet<>(here().getNodesList());
    answers.forEach(each -> heard.addAll(each.join()));
    return heard;
  }

  private CompletableFuture<List<String>> ask(String server, int millis) {
    return connections
        .call(server, new Call(Call.Method.HEARD_AGENTS, "", millis, new byte[0]))
        .toCompletableFuture()
        .thenApply(
            reply ->
                reply.isDone()
                    ? Wire.parse("heard agents", HeardAgentsReply::parseFrom, reply.body())
                        .getNodesList()
                    : List.<String>of())
        .orTimeout(millis, TimeUnit.MILLISECONDS)
        .exceptionally(_ -> List.of());
  }
}
