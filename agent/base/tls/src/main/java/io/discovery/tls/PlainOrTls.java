package io.discovery.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.function.Supplier;

/**
 * Detects from the first bytes whether a connection uses TLS, then removes itself from the
 * pipeline.
 */
final class PlainOrTls extends ByteToMessageDecoder {
  /** Size of the header of a record: type, version and length (RFC 8446 §5.1), bytes. */
  private static final int RECORD_HEADER = 5;

  private final Supplier<ChannelHandler> tls;

  PlainOrTls(Supplier<ChannelHandler> tls) {
    this.tls = tls;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (in.readableBytes() < RECORD_HEADER) {
      return;
    }
    if (SslHandler.isEncrypted(in, false)) {
      context.pipeline().replace(this, null, tls.get());
    } else {
      context.pipeline().remove(this);
    }
  }
}
