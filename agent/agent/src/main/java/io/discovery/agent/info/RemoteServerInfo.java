package io.discovery.agent.info;

import io.discovery.api.parts.ServerView;
import io.discovery.backend.CommandFailure;
import io.discovery.backend.forwarding.ForwardedRequest;
import io.discovery.backend.forwarding.ForwardedResponse;
import io.discovery.catalog.AutopilotSettings;
import io.discovery.client.RemoteCatalog;
import io.discovery.rpc.wire.ServerStatus;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The servers of the cluster, for the HTTP API of a client agent. It only knows their names and
 * addresses, and forwards all other requests about servers to one of them.
 */
public final class RemoteServerInfo implements ServerView {
  private final RemoteCatalog catalog;

  public RemoteServerInfo(RemoteCatalog catalog) {
    this.catalog = catalog;
  }

  @Override
  public List<Server> servers() {
    ServerStatus now = catalog.contact().status();
    return now.getServersList().stream()
        .map(each ->
            new Server(each, name(now, each), each, each.equals(now.getLeader()), true, true))
        .toList();
  }

  /** Returns the node name of a server, or its address if the name is unknown. */
  private static String name(ServerStatus status, String address) {
    int at = status.getServersList().indexOf(address);
    String name = at < status.getServerNamesCount() ? status.getServerNames(at) : "";
    return name.isEmpty() ? address : name;
  }

  @Override
  public String self() {
    return "";
  }

  @Override
  public String cluster() {
    UUID known = catalog.contact().cluster();
    return known == null ? "" : known.toString();
  }

  @Override
  public CompletionStage<ForwardedResponse> ask(
      String address, ForwardedRequest asked, Duration timeout) {
    return refused();
  }

  @Override
  public CompletionStage<@Nullable Void> remove(String id) {
    return refused();
  }

  @Override
  public CompletionStage<String> transfer(String id) {
    return refused();
  }

  @Override
  public CompletionStage<List<Health>> health() {
    return refused();
  }

  @Override
  public AutopilotSettings autopilotSettings() {
    return AutopilotSettings.DEFAULT;
  }

  private static <T extends @Nullable Object> CompletionStage<T> refused() {
    return CompletableFuture.failedStage(
        new CommandFailure(
            CommandFailure.Kind.REFUSED, "only servers support this request; send it to a server"));
  }
}
