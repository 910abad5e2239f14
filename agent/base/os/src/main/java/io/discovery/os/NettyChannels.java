package io.discovery.os;

import io.netty.channel.Channel;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.impl.HttpServerConnection;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;

/**
 * Gives access to the Netty channel of a Vert.x socket. Not public API of Vert.x, which has none to
 * close a socket with unsent data, to pause a listener, or to start TLS with a given engine.
 */
public final class NettyChannels {
  private NettyChannels() {}

  /** Returns the channel of a socket. */
  public static Channel of(NetSocket socket) {
    return ((NetSocketInternal) socket).channelHandlerContext().channel();
  }

  /** Returns the channel of a connection to an HTTP server. */
  public static Channel of(HttpConnection connection) {
    return ((HttpServerConnection) connection).channelHandlerContext().channel();
  }

  /**
   * Closes a socket at once and drops its unsent data. An orderly close waits until the peer has
   * read everything, which a stuck peer never does. Called on the event loop of the socket.
   */
  public static void abort(NetSocket socket) {
    Channel channel = of(socket);
    channel.unsafe().close(channel.voidPromise());
  }
}
