package io.discovery.checks;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Connects to a host by trying all its addresses, IPv4 and IPv6, in the system's order. If all of
 * them fail, the failure of the first one is reported, as by Go's dialer. Each address gets a share
 * of the remaining time, so an address that drops packets does not use up all of it.
 */
final class Dialer {
  private final Lookup lookup;

  Dialer(Lookup lookup) {
    this.lookup = lookup;
  }

  /** Resolves a name to addresses, as {@link io.discovery.os.Resolver#resolve} does. */
  interface Lookup {
    Future<List<InetAddress>> resolve(Context context, String host);
  }

  /** One attempt to connect to one address. */
  interface Connect<T> {
    Future<T> to(SocketAddress address, int timeoutMillis);
  }

  /**
   * Connects to a host. The future fails with {@link DialFailure}.
   *
   * @param onTimeout returns the result of the check if its timeout expires in the meantime
   */
  <T> Future<T> dial(
      NetworkProbe probe,
      String host,
      int port,
      Function<DialFailure, CheckResult> onTimeout,
      Connect<T> connect) {
    probe.onTimeout(() -> onTimeout.apply(DialFailure.resolvingLate(host)));
    return lookup
        .resolve(probe.context(), host)
        .recover(e -> Future.failedFuture(DialFailure.resolving(host, e)))
        .compose(
            addresses -> {
              probe.onTimeout(
                  () -> onTimeout.apply(DialFailure.timeout(addresses.getFirst(), port)));
              return next(probe, addresses, 0, port, connect, null);
            });
  }

  private <T> Future<T> next(
      NetworkProbe probe,
      List<InetAddress> addresses,
      int at,
      int port,
      Connect<T> connect,
      @Nullable DialFailure first) {
    InetAddress address = addresses.get(at);
    int share = Math.max(1, probe.remaining() / (addresses.size() - at));
    SocketAddress to = SocketAddress.inetSocketAddress(new InetSocketAddress(address, port));
    return connect
        .to(to, share)
        .recover(
            e -> {
              DialFailure failure = DialFailure.connecting(address, port, e);
              DialFailure reported = first == null ? failure : first;
              if (at + 1 < addresses.size() && !probe.over()) {
                return next(probe, addresses, at + 1, port, connect, reported);
              }
              return Future.failedFuture(reported);
            });
  }
}
