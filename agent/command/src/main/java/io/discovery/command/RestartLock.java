package io.discovery.command;

import io.discovery.api.model.KvJson.Created;
import io.discovery.api.model.OperatorJson.ClusterHealthJson;
import io.discovery.api.model.OperatorJson.RaftJson;
import io.discovery.api.model.OperatorJson.RaftServer;
import io.discovery.api.model.OperatorJson.ServerHealth;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lets one server restart at a time. The server holds a lock of the cluster through a session that
 * expires if the command is killed. It may restart when the other servers are healthy and have a
 * quorum without it, and when one of them leads. A single server, or a cluster without a leader,
 * need not wait.
 */
public final class RestartLock {
  /** Its value is the name of the holder's node. */
  public static final String KEY = "discovery/restart";

  private static final String LOCK_PATH = "/v1/kv/" + KEY;

  /** A server that never comes back blocks the others for at most twice the TTL. */
  private static final String SESSION_REQUEST =
      """
      {"Name": "discovery restart", "Checks": [], "TTL": "60s", "LockDelay": "0s", "Behavior": "delete"}
      """;

  private static final long RENEWAL_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(15);

  /** Longer than an election takes, if there are enough servers for one. */
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(10);

  private final ApiClient client;
  private final Deadline deadline;
  private final PrintWriter out;
  private String session = "";
  private long renewedAt;
  private String waitsFor = "the requests to the agent keep failing";

  public RestartLock(ApiClient client, Deadline deadline, PrintWriter out) {
    this.client = client;
    this.deadline = deadline;
    this.out = out;
  }

  /** Waits until this server may restart; returns false when the time is over. */
  public boolean await() {
    return needsNoLock() || deadline.until(this::mayRestart);
  }

  /** Why the quorum forbids a restart of this server now; empty if it does not. Takes no lock. */
  public String obstacle() {
    return needsNoLock() || othersHaveQuorum() ? "" : waitsFor;
  }

  /**
   * A server that waits for an unhealthy one leaves the lock to it, because it may need a restart.
   */
  private boolean mayRestart() {
    if (othersHaveQuorum()) {
      return isLocked() && othersHaveQuorum() && anotherServerLeads();
    }
    end();
    return false;
  }

  /** Takes over the lock if another process of this server holds it; returns whether one does. */
  public boolean resume() {
    Response found = client.send("GET", LOCK_PATH);
    if (found.status() == 200) {
      Holder holder = found.list(Holder.class).getFirst();
      session = holder.flags() == mark() ? holder.session() : "";
    }
    return !session.isEmpty();
  }

  /** The members of a key that are needed here. */
  record Holder(String session, long flags) {}

  /** Stands for this server in the lock. Its name may change with the restart, or not be unique. */
  private long mark() {
    return Integer.toUnsignedLong(client.self().config().nodeId().hashCode());
  }

  /** The ids differ if {@code node_id} is configured. */
  private Predicate<ServerHealth> isSelf(List<ServerHealth> servers) {
    var self = client.self().config();
    Predicate<ServerHealth> byId = each -> each.id().equals(self.nodeId());
    return servers.stream().anyMatch(byId) ? byId : each -> each.name().equals(self.nodeName());
  }

  private Stream<ServerHealth> ownHealth() {
    List<ServerHealth> servers = health();
    return servers.stream().filter(isSelf(servers));
  }

  /** Returns the last reason for waiting, for the user. */
  public String waitsFor() {
    return waitsFor;
  }

  /** Returns whether the cluster does not depend on this server. */
  private boolean needsNoLock() {
    if (!new Deadline(ELECTION_TIMEOUT).until(() -> !leader().isEmpty())) {
      out.println(
          "The cluster has no leader, so this server can restart without waiting for"
              + " the others.");
      return true;
    }
    RaftJson raft = client.get("/v1/operator/raft/configuration").as(RaftJson.class);
    return raft.servers().stream().filter(RaftServer::voter).count() < 2;
  }

  private String leader() {
    return client.send("GET", "/v1/status/leader").text().replace("\"", "").strip();
  }

  private boolean isLocked() {
    if (session.isEmpty()) {
      session = client.put("/v1/session/create", SESSION_REQUEST).as(Created.class).id();
      renewedAt = System.nanoTime();
    } else {
      renew();
    }

    if (client.put(LOCK_PATH + "?acquire=" + session + "&flags=" + mark(), node()).isTrue()) {
      return true;
    }
    return waiting(client.send("GET", LOCK_PATH + "?raw").text() + " restarts first");
  }

  private void renew() {
    if (System.nanoTime() - renewedAt > RENEWAL_INTERVAL_NANOS) {
      renewedAt = System.nanoTime();
      if (client.send("PUT", "/v1/session/renew/" + session).status() == 404) {
        session = "";
        throw new ApiException("the session has ended");
      }
    }
  }

  private boolean othersHaveQuorum() {
    List<ServerHealth> servers = health();
    long voters = servers.stream().filter(ServerHealth::voter).count();
    List<ServerHealth> others =
        servers.stream().filter(ServerHealth::voter).filter(isSelf(servers).negate()).toList();
    List<String> unhealthy =
        others.stream().filter(each -> !each.healthy()).map(ServerHealth::name).toList();
    return others.size() - unhealthy.size() > voters / 2
        || waiting(
            voters == 2
                ? "a restart now would break the quorum, because only two servers vote; add a third"
                : "a restart now would break the quorum, because these servers are not healthy: "
                    + unhealthy);
  }

  /** The response lists the servers even if its status reports an unhealthy cluster. */
  private List<ServerHealth> health() {
    return client
        .send("GET", "/v1/operator/autopilot/health")
        .as(ClusterHealthJson.class)
        .servers();
  }

  private boolean anotherServerLeads() {
    if (ownHealth().anyMatch(ServerHealth::leader)) {
      client.put("/v1/operator/raft/transfer-leader");
      return waiting("leadership is being transferred to another server");
    }
    return true;
  }

  private String node() {
    return client.self().config().nodeName();
  }

  private boolean waiting(String why) {
    if (!why.equals(waitsFor)) {
      out.println("Waiting: " + why);
      waitsFor = why;
    }
    return false;
  }

  /** Returns whether this server is healthy again. */
  public boolean isOver() {
    if (session.isEmpty()) {
      return true;
    }
    renew();
    return ownHealth().anyMatch(ServerHealth::healthy);
  }

  /** Releases the lock for the next server. */
  public void end() {
    if (!session.isEmpty()) {
      // If an election outlasts this, the session expires.
      boolean _ =
          new Deadline(ELECTION_TIMEOUT)
              .until(() -> client.put("/v1/session/destroy/" + session).status() == 200);
      session = "";
    }
  }
}
