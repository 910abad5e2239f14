package io.discovery.server;

import io.discovery.catalog.AutopilotSettings;
import io.discovery.raft.Timing;
import io.discovery.tls.Tls;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster settings in a server's configuration.
 *
 * @param address {@code ip:port} at which other servers reach this one
 * @param bindAddress local IP address of outgoing connections; with a wildcard the system chooses
 *     it
 * @param nodeName name of this server's node
 * @param expect number of servers with which the cluster begins
 * @param addresses possible addresses of other servers, {@code host:port}
 * @param autopilot settings that apply until the cluster has agreed on others
 * @param tls TLS between servers; null if connections are not encrypted
 * @param connectionsPerClient maximum number of connections of one address to the server port
 * @param handshake time within which a new connection must send its hello
 */
public record ClusterSettings(
    String address,
    String bindAddress,
    String nodeName,
    String datacenter,
    int expect,
    List<String> addresses,
    Timing timing,
    AutopilotSettings autopilot,
    @Nullable Tls tls,
    int connectionsPerClient,
    Duration handshake) {
  public ClusterSettings {
    addresses = List.copyOf(addresses);
  }
}
