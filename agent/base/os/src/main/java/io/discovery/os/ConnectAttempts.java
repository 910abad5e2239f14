package io.discovery.os;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of one outgoing connection: which address of the host is next, how long it may take,
 * and which failure is reported. Used by one thread at a time; {@link HostConnections} runs the
 * attempts for callers that block.
 *
 * <p>Addresses are tried in the system's order, those that were silent a moment ago last. Each gets
 * a share of the remaining time, so that one that drops packets does not use up all of it.
 *
 * @param <F> the type of a failure
 */
public final class ConnectAttempts<F> {
  /**
   * An attempt that fails after this time, ms, or after half of its share, was not just refused.
   */
  private static final int SLOW_MILLIS = 1_000;

  private static final SilentAddresses OF_PROCESS = new SilentAddresses();

  private final List<InetSocketAddress> remaining = new ArrayList<>();
  private final InetSocketAddress preferred;
  private final boolean several;
  private final SilentAddresses silent;
  private final LongSupplier clock;
  private final long deadline;
  private long started;
  private @Nullable F failure;

  /**
   * Starts the first attempt.
   *
   * @param addresses at least one
   * @param timeoutMillis for all attempts together
   */
  public ConnectAttempts(List<InetAddress> addresses, int port, int timeoutMillis) {
    this(
        addresses,
        port,
        timeoutMillis,
        OF_PROCESS,
        () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
  }

  ConnectAttempts(
      List<InetAddress> addresses,
      int port,
      int timeoutMillis,
      SilentAddresses silent,
      LongSupplier clock) {
    this.silent = silent;
    this.clock = clock;
    started = clock.getAsLong();
    deadline = started + timeoutMillis;
    for (InetAddress each : addresses) {
      // For other programs a wildcard means the loopback; the JDK takes the host name's address.
      if (each.isAnyLocalAddress()) {
        String loopback = each instanceof Inet6Address ? "::1" : "127.0.0.1";
        remaining.add(new InetSocketAddress(InetAddress.ofLiteral(loopback), port));
      }
      remaining.add(new InetSocketAddress(withoutName(each), port));
    }
    preferred = remaining.getFirst();
    several = remaining.size() > 1;
    if (several) {
      silent.moveToEnd(remaining, started);
    }
  }

  /** Vert.x and the JDK pool connections by the name in an address, or resolve it again. */
  private static InetAddress withoutName(InetAddress address) {
    try {
      return address instanceof Inet6Address ipv6 && ipv6.getScopeId() != 0
          ? Inet6Address.getByAddress(null, ipv6.getAddress(), ipv6.getScopeId())
          : InetAddress.getByAddress(address.getAddress());
    } catch (UnknownHostException e) {
      throw new IllegalStateException(
          "internal error: an IP address has neither 4 nor 16 bytes", e);
    }
  }

  /** Returns the address of the current attempt. */
  public InetSocketAddress address() {
    return remaining.getFirst();
  }

  /** Returns the timeout of the current attempt, ms; at least 1. */
  public int timeoutMillis() {
    return Math.clamp((deadline - started) / remaining.size(), 1, Integer.MAX_VALUE);
  }

  /** Returns whether no address follows the current one. */
  public boolean isLast() {
    return remaining.size() == 1;
  }

  /**
   * Ends the current attempt, and starts the next one.
   *
   * @return null if there is a next one; otherwise the failure of the host's first address, as Go's
   *     dialer reports it
   */
  public @Nullable F failed(F why) {
    long now = clock.getAsLong();
    if (several && now - started >= Math.min(SLOW_MILLIS, timeoutMillis() / 2)) {
      silent.add(address(), now);
    }
    if (remaining.removeFirst().equals(preferred)) {
      failure = why;
    }
    started = now;
    return remaining.isEmpty() ? failure : null;
  }
}
