package io.discovery.api;

import io.discovery.api.http.HttpLimits;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.Context;
import java.nio.charset.StandardCharsets;

/**
 * Answers connections that are refused with 429 (RFC 6585 §4), as Consul does, before a request is
 * read. Belongs to one event loop.
 */
final class TooManyConnections {
  /**
   * Refused connections from which data is still read; further ones are closed without an answer.
   */
  private static final int MAX_LINGERING = 64;

  private static final String MESSAGE =
      "connection refused: too many connections are in use, from this address or in total; close"
          + " some. The limit for one address is limits.http_max_conns_per_client\n";

  private static final byte[] ANSWER =
      ("HTTP/1.1 429 Too Many Requests\r\nConnection: close\r\nContent-Type: text/plain\r\n"
              + "Content-Length: "
              + MESSAGE.length()
              + "\r\n\r\n"
              + MESSAGE)
          .getBytes(StandardCharsets.US_ASCII);

  private final Context loop;
  private int lingering;

  TooManyConnections(Context loop) {
    this.loop = loop;
  }

  /**
   * Refuses a new connection.
   *
   * @param encrypted whether the client expects a TLS handshake first; then there is no answer
   */
  void answer(Channel channel, boolean encrypted) {
    if (encrypted || lingering >= MAX_LINGERING) {
      var _ = channel.close();
      return;
    }
    lingering++;
    var _ = channel.closeFuture().addListener(_ -> lingering--);
    channel.pipeline().addFirst(new Refusal());
    // If the request were not read, the client would see a reset connection instead of the answer.
    loop.owner()
        .setTimer(
            HttpLimits.LINGER.toMillis(),
            _ -> {
              var _ = channel.close();
            });
  }

  /** Sends the answer, and reads and discards all data. */
  private static final class Refusal extends ChannelInboundHandlerAdapter {
    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      var _ = context.writeAndFlush(Unpooled.wrappedBuffer(ANSWER));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ReferenceCountUtil.release(message);
    }
  }
}
