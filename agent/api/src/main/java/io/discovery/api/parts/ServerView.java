package io.discovery.api.parts;

import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.catalog.AutopilotSettings;
import io.discovery.server.consensus.LogIndexes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The servers that replicate the catalog. Any thread; all methods return at once. */
public interface ServerView {
  /** All servers that this server knows; empty while it has not joined a cluster. */
  List<Server> servers();

  /** The {@link Server#id} of this agent; empty if it is not a server. */
  String self();

  /** All servers but this agent. */
  default List<Server> others() {
    return servers().stream().filter(each -> !each.id().equals(self())).toList();
  }

  /** {@code ip:port} of every server that takes part in consensus. */
  default List<String> voters() {
    return servers().stream().filter(Server::votes).map(Server::address).toList();
  }

  /** UUID of the servers' cluster; empty while it is unknown. */
  String cluster();

  /** How far the log of this agent reaches, if it is a server. */
  default LogIndexes indexes() {
    return LogIndexes.NONE;
  }

  /**
   * Sends an HTTP request to one server, which answers for itself; fails with {@link
   * io.discovery.backend.CommandFailure}.
   *
   * @param address {@code ip:port}, as in {@link Server#address}
   */
  CompletionStage<ForwardedResponse> ask(String address, ForwardedRequest asked, Duration timeout);

  /** Removes a server; fails with {@link io.discovery.backend.CommandFailure}. */
  CompletionStage<@Nullable Void> remove(String id);

  /**
   * Transfers leadership; completes once the new leader has been requested to take over. Fails with
   * {@link io.discovery.backend.CommandFailure}.
   *
   * @param id the voter that is to lead; empty for any
   */
  CompletionStage<String> transfer(String id);

  /**
   * The health of each server as the leader sees it; fails with {@link
   * io.discovery.backend.CommandFailure}.
   */
  CompletionStage<List<Health>> health();

  /** The settings of autopilot that apply until the cluster has stored others. */
  AutopilotSettings autopilotSettings();

  /**
   * The health of a server as the leader sees it.
   *
   * @param lastContact time since the leader last received a message from it; negative if it never
   *     did
   * @param lastIndex index of the last log entry that it has
   * @param since time for which {@code healthy} has not changed
   */
  record Health(
      Server server, boolean healthy, Duration lastContact, long lastIndex, Duration since) {}

  /**
   * A server.
   *
   * @param id UUID, created with the data directory
   * @param node name of its node, or its id if the catalog does not know the node
   * @param address {@code ip:port}
   * @param alive false if it has failed or left, as far as this server knows
   */
  record Server(
      String id, String node, String address, boolean leads, boolean votes, boolean alive) {}
}
