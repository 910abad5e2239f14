package io.discovery.api;

import io.discovery.api.http.HttpLimits;
import io.discovery.os.AcceptLimit;
import io.discovery.os.ConnectionLimit;
import io.discovery.os.RefusalLog;
import io.discovery.os.vertx.NettyChannels;
import io.discovery.tls.Tls;
import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The open connections: limits their number and closes overdue ones. Without connections, no timer
 * runs. Belongs to one event loop.
 */
final class Connections {
  private static final System.Logger LOG = System.getLogger("io.discovery.http");
  private static final long NO_TIMER = -1;
  private static final String REMEDY =
      "find the client that opens so many. The limit per address is"
          + " limits.http_max_conns_per_client, and the total limit is "
          + HttpLimits.CONNECTIONS;

  private final Context loop;
  private final LongSupplier clock;
  private final Duration sweep;
  private final IdentityHashMap<HttpConnection, ConnectionGuard> guards = new IdentityHashMap<>();
  private final ConnectionLimit<ConnectionGuard> limit;
  private final TooManyConnections tooMany;
  private final RefusalLog closed = new RefusalLog(LOG, "idle http connection closed");
  private final RefusalLog refused = new RefusalLog(LOG, "http connection refused");
  private long timer = NO_TIMER;
  private final HttpCounters counters;

  /**
   * @param perClient most connections of one client address
   */
  Connections(
      Context loop, LongSupplier clock, Duration sweep, int perClient, HttpCounters counters) {
    this.limit = new ConnectionLimit<>(perClient, HttpLimits.CONNECTIONS);
    this.tooMany = new TooManyConnections(loop);
    this.counters = counters;
    this.loop = loop;
    this.clock = clock;
    this.sweep = sweep;
  }

  /**
   * Accepts a new connection, or refuses it.
   *
   * @param tls null for plain HTTP
   */
  void opened(HttpConnection connection, @Nullable Tls tls) {
    Channel channel = NettyChannels.of(connection);
    AcceptLimit.keep(channel, loop);
    String client = client(connection);
    ConnectionGuard guard = new ConnectionGuard(channel, tls != null, clock, limit);
    ConnectionGuard evicted = limit.opened(client, guard);
    if (evicted != null) {
      counters.refused();
    }
    if (evicted == guard) {
      refused.add(client, "%d connections are open in total; %s".formatted(limit.size(), REMEDY));
      tooMany.answer(channel, tls != null);
      return;
    }
    if (evicted != null) {
      closed.add(client, "%d connections are open; %s".formatted(limit.size(), REMEDY));
      evicted.abort();
    }
    channel.pipeline().addFirst(guard);
    if (tls != null) {
      tls.answer(
          channel,
          why -> LOG.log(System.Logger.Level.DEBUG, "https refused client=" + client + ": " + why));
    }
    guards.put(connection, guard);
    counters.opened();
    connection.closeHandler(ignored -> closed(connection));
    if (timer == NO_TIMER) {
      timer = loop.owner().setPeriodic(sweep.toMillis(), ignored -> sweep());
    }
  }

  private void closed(HttpConnection connection) {
    ConnectionGuard guard = guards.remove(connection);
    if (guard != null) {
      limit.closed(guard);
    }
    counters.closed();
    if (guards.isEmpty()) {
      loop.owner().cancelTimer(timer);
      timer = NO_TIMER;
    }
  }

  /** The guard of a connection; null if the connection is already closed. */
  @Nullable ConnectionGuard guard(HttpConnection connection) {
    return guards.get(connection);
  }

  /** Closes overdue connections. */
  void sweep() {
    long now = clock.getAsLong();
    List<ConnectionGuard> overdue = new ArrayList<>();
    guards.forEach((connection, guard) -> {
      String why = guard.overdue(now);
      if (!why.isEmpty()) {
        overdue.add(guard);
        LOG.log(
            System.Logger.Level.DEBUG,
            "http connection cut client=" + client(connection) + " why=\"" + why + "\"");
      }
    });
    overdue.forEach(ConnectionGuard::abort);
  }

  private static String client(HttpConnection connection) {
    SocketAddress address = connection.remoteAddress();
    if (address == null || address.hostAddress() == null) {
      return "unix";
    }
    return address.hostAddress();
  }
}
