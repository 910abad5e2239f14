package io.discovery.config.address;

import io.discovery.config.address.AddressChoice.Route;
import io.discovery.os.HostPort;
import io.discovery.os.Resolver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks the kernel from which addresses it would reach the servers. Sends nothing to them. */
final class ServerRoutes {
  /** A connected socket needs a port; this is the usual one of gossip. */
  private static final int PORT = 8301;

  private static final Resolver RESOLVER = new Resolver("address-names");

  private ServerRoutes() {}

  /**
   * Leaves out servers without a route, and names that are not resolved in time. Blocks.
   *
   * @param servers each as {@code host:port}
   */
  static List<Route> find(List<String> servers, Duration timeout) {
    List<CompletableFuture<List<InetAddress>>> lookUps =
        servers.stream().map(each -> resolve(HostPort.of(each).host(), timeout)).toList();
    return lookUps.stream()
        .flatMap(each -> each.join().stream())
        .flatMap(each -> route(each).stream())
        .toList();
  }

  private static CompletableFuture<List<InetAddress>> resolve(String host, Duration timeout) {
    try {
      return CompletableFuture.completedFuture(List.of(InetAddress.ofLiteral(host)));
    } catch (IllegalArgumentException e) {
      return RESOLVER
          .resolve(host)
          .exceptionally(_ -> List.of())
          .completeOnTimeout(List.of(), timeout.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private static Optional<Route> route(InetAddress server) {
    try (DatagramChannel socket = DatagramChannel.open()) {
      socket.connect(new InetSocketAddress(server, PORT));
      return Optional.of(new Route(server, socket.socket().getLocalAddress()));
    } catch (IOException | UnsupportedAddressTypeException e) {
      return Optional.empty();
    }
  }
}
