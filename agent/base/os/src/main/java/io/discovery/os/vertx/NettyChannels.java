package io.discovery.os.vertx;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.impl.HttpClientConnection;
import io.vertx.core.http.impl.HttpServerConnection;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.util.function.Consumer;

/**
 * Gives access to the Netty channel of a Vert.x socket. Vert.x has no public API to close a socket
 * with unsent data, to pause a listener, to change the event loop, to start TLS with a given
 * engine, or to replace the decoder of a client.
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

  /** Returns the channel of a request to another server. */
  public static Channel of(HttpClientRequest request) {
    return ((HttpClientConnection) request.connection()).channelHandlerContext().channel();
  }

  /**
   * Closes a socket at once and drops its unsent data. An orderly close waits until the peer has
   * read everything, which a stuck peer never does. Any thread.
   */
  public static void abort(NetSocket socket) {
    Channel channel = of(socket);
    if (channel.eventLoop().inEventLoop()) {
      channel.unsafe().close(channel.voidPromise());
    } else {
      channel.eventLoop().execute(() -> abort(socket));
    }
  }

  /** Returns the event loop of a context. */
  public static EventLoop eventLoop(Context context) {
    return ((ContextInternal) context).nettyEventLoop();
  }

  /**
   * Moves a socket to another event loop. From then on only its channel may be used, and none of
   * its handlers is called. Called on its present event loop.
   *
   * @param reader gets the received bytes
   */
  public static void move(NetSocket socket, EventLoop to, Consumer<byte[]> reader) {
    ChannelHandlerContext vertx = ((NetSocketInternal) socket).channelHandlerContext();
    Channel channel = vertx.channel();
    if (channel.isActive()) {
      channel.pipeline().replace(vertx.handler(), "moved", new Reader(reader));
      channel
          .deregister()
          .addListener(_ -> {
            // Netty closes the channel if this fails.
            var _ = to.register(channel);
          });
    }
  }

  private static final class Reader extends ChannelInboundHandlerAdapter {
    private final Consumer<byte[]> target;

    Reader(Consumer<byte[]> target) {
      this.target = target;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf received = (ByteBuf) message;
      byte[] bytes = ByteBufUtil.getBytes(received);
      received.release();
      target.accept(bytes);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      var _ = context.close();
    }
  }
}
