package io.discovery.simulator.answers;

import io.discovery.rpc.Call;
import io.discovery.rpc.Reply;
import io.discovery.rpc.ServerConnections;
import io.discovery.server.LeaderProxy;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The connections of one process, in place of {@code PeerConnections}. */
final class Connections implements ServerConnections, LeaderProxy.Peers {
  final Set<Connection> accepted = new LinkedHashSet<>();
  private final Map<String, Connection> opened = new TreeMap<>();
  private final HostProcess process;

  Connections(HostProcess process) {
    this.process = process;
  }

  @Override
  public CompletionStage<Reply> call(String address, Call call) {
    return call(address, call, null);
  }

  @Override
  public CompletableFuture<Reply> call(String address, Call call, @Nullable Runnable onLate) {
    Connection connection = opened.get(address);
    if (connection == null || connection.isLost()) {
      connection = new Connection(process, process.site.serverAt(address));
      opened.put(address, connection);
    }
    return connection.call(call, onLate);
  }

  @Override
  public void closeAllExcept(String used, Call probe) {
    opened.forEach(
        (address, connection) -> {
          if (!address.equals(used)) {
            connection.closeIfIdle(probe);
          }
        });
  }

  @Override
  public void setPatienceMillis(long millis) {
    // There is no handshake of TLS.
  }

  @Override
  public @Nullable String refusal(String address) {
    return null;
  }

  @Override
  public String address(UUID server) {
    return process.site.server(server).address;
  }

  void processEnded() {
    opened.values().forEach(each -> each.closeSocket(false));
    accepted.forEach(Connection::serverEnded);
  }
}
