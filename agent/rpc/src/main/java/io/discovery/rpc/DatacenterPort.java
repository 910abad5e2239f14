package io.discovery.rpc;

import io.discovery.acl.Caller;
import io.discovery.os.RefusalLog;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Opens and accepts the connections between this server and other datacenters. */
public final class DatacenterPort {
  private static final System.Logger LOG = System.getLogger("io.discovery.rpc");

  /** Most accepted connections in their handshake. Beyond it, the oldest one is closed. */
  private static final int MAX_HANDSHAKES = 64;

  private final Connector connector;
  private final Supplier<PeerIdentity> self;
  private final DatacenterHandler handler;
  private final Set<DatacenterHandshake> accepting = new LinkedHashSet<>();
  private final RefusalLog refusals = new RefusalLog(LOG, "datacenter connection refused");

  /**
   * @param vertx the instance of the server port
   * @param bindAddress local IP address of outgoing connections
   */
  public DatacenterPort(
      Supplier<Vertx> vertx,
      String bindAddress,
      Supplier<PeerIdentity> self,
      DatacenterHandler handler) {
    connector = new Connector(vertx, bindAddress, null, () -> false);
    this.self = self;
    this.handler = handler;
  }

  /** Connects to an address. Fails with {@link CallFailure}. Any thread. */
  public CompletableFuture<DatacenterConnection> dial(String address) {
    CompletableFuture<DatacenterConnection> result = new CompletableFuture<>();
    Context loop = connector.loop();
    loop.runOnContext(_ ->
        connector.connect(
            address,
            _ -> {},
            (socket, why) -> {
              if (socket == null) {
                result.completeExceptionally(new CallFailure(false, why));
              } else {
                new DatacenterHandshake(socket, loop, self.get(), handler, result).dialed(address);
              }
            }));
    return result;
  }

  /** Takes an accepted connection after its first byte. Called on the event loop. */
  public void accept(NetSocket socket, Supplier<Caller> caller) {
    if (accepting.size() >= MAX_HANDSHAKES) {
      accepting.iterator().next().fail("too many handshakes are in progress");
    }
    String from = socket.remoteAddress().hostAddress();
    CompletableFuture<DatacenterConnection> result = new CompletableFuture<>();
    DatacenterHandshake handshake =
        new DatacenterHandshake(socket, connector.loop(), self.get(), handler, result);
    accepting.add(handshake);
    var _ =
        result.whenComplete((_, failure) -> {
          accepting.remove(handshake);
          if (failure != null && !CallFailure.isOwnDatacenter(failure)) {
            refusals.add(from, String.valueOf(failure.getMessage()));
          }
        });
    handshake.accepted(caller);
  }

  /** Opens no further connections. Any thread. */
  public void close() {
    connector.close();
  }
}
