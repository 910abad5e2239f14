package io.discovery.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Tells from the first byte whether a connection is one of another datacenter, then removes itself
 * from the pipeline. No frame and no TLS record begins with that byte.
 */
final class DatacenterMarker extends ChannelInboundHandlerAdapter {
  static final byte FIRST_BYTE = 'D';

  private final Runnable ofDatacenter;
  private final Runnable ofAgent;

  /** One of the two runs before any byte is passed on; it may add handlers to the pipeline. */
  DatacenterMarker(Runnable ofDatacenter, Runnable ofAgent) {
    this.ofDatacenter = ofDatacenter;
    this.ofAgent = ofAgent;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    context.pipeline().remove(this);
    if (bytes.getByte(bytes.readerIndex()) == FIRST_BYTE) {
      bytes.skipBytes(1);
      ofDatacenter.run();
    } else {
      ofAgent.run();
    }
    context.pipeline().fireChannelRead(bytes);
  }
}
