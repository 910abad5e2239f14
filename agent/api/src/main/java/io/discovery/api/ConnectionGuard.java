package io.discovery.api;

import io.discovery.api.http.ClientConnection;
import io.discovery.api.http.HttpLimits;
import io.discovery.backend.access.AccessControl;
import io.discovery.os.ConnectionLimit;
import io.discovery.os.ConnectionLimit.Use;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects connections that keep the agent waiting: for the rest of a request, for a client that
 * does not read its answer, or for any request at all. A blocking query in progress is none of
 * these. Belongs to the connection's event loop; times are nanoseconds.
 */
final class ConnectionGuard extends ChannelInboundHandlerAdapter {
  private final Channel channel;
  private final boolean tls;
  private final LongSupplier clock;
  private final ConnectionLimit<ConnectionGuard> limit;
  private Use state = Use.IDLE;
  private long since;
  private @Nullable ClientConnection client;
  private boolean moreArrived;
  private long pending;
  private long pendingSince;

  /**
   * @param limit is notified of every change of the connection's use
   */
  ConnectionGuard(
      Channel channel, boolean tls, LongSupplier clock, ConnectionLimit<ConnectionGuard> limit) {
    this.channel = channel;
    this.tls = tls;
    this.clock = clock;
    this.limit = limit;
    this.since = clock.getAsLong();
    this.pendingSince = since;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (state == Use.IDLE) {
      enter(Use.RECEIVING, clock.getAsLong());
    }
    moreArrived = true;
    context.fireChannelRead(message);
  }

  /** The identity of the connection's client; called once a request has arrived. */
  ClientConnection client(AccessControl access) {
    if (client == null) {
      client = new ClientConnection(channel, tls, access);
    }
    return client;
  }

  /** The head of a request has arrived; its body may be missing. */
  void requestBegun() {
    if (state != Use.RECEIVING) {
      enter(Use.RECEIVING, clock.getAsLong());
    }
  }

  /** The whole request has arrived. */
  void requestArrived() {
    moreArrived = false;
    enter(Use.SERVING, clock.getAsLong());
  }

  /** The answer has been passed to the connection. */
  void answered() {
    // data that followed the request belongs to the next request
    enter(moreArrived ? Use.RECEIVING : Use.IDLE, clock.getAsLong());
  }

  private void enter(Use next, long now) {
    state = next;
    since = now;
    limit.used(this, next);
  }

  /** Why the connection must be closed at that time; empty if it may stay open. */
  String overdue(long now) {
    if (isStalled(now)) {
      return "client did not read the answer within " + HttpLimits.STALLED.toSeconds() + "s";
    }
    long elapsed = now - since;
    return switch (state) {
      case IDLE -> elapsed > HttpLimits.IDLE.toNanos() ? "idle" : "";
      case RECEIVING ->
          elapsed > HttpLimits.REQUEST_TIMEOUT.toNanos()
              ? "request incomplete after " + HttpLimits.REQUEST_TIMEOUT.toSeconds() + "s"
              : "";
      case SERVING -> "";
    };
  }

  /**
   * Closes the connection at once, without writing the pending data: a stalled client would never
   * read it.
   */
  void abort() {
    channel.unsafe().close(channel.voidPromise());
  }

  private boolean isStalled(long now) {
    ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
    long held = buffer == null ? 0 : buffer.totalPendingWriteBytes();
    if (held == 0 || held > pending || pending - held >= HttpLimits.MIN_PROGRESS) {
      pending = held;
      pendingSince = now;
      return false;
    }
    return now - pendingSince > HttpLimits.STALLED.toNanos();
  }
}
