package io.discovery.os;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.vertx.core.Context;

/**
 * Limits how many connections a listener accepts in one turn of its event loop. Another thread
 * accepts them faster than the loop can process them: without a limit, a flood of new connections
 * would occupy the loop for up to a second, in which it reads from no connection and releases none
 * that was closed. Connections that are not accepted yet wait in the kernel's queue. The handler is
 * in the pipeline of the listening channel and runs on its thread.
 */
public final class AcceptLimit extends ChannelInboundHandlerAdapter {
  /** Connections per turn: some milliseconds of work for the loop, and half a MiB. */
  private static final int MAX_PER_ITERATION = 64;

  private final Context loop;
  private int accepted;

  private AcceptLimit(Context loop) {
    this.loop = loop;
  }

  /**
   * Installs the limit on the listener of an accepted connection. Vert.x gives access to the
   * listening channel only through the channels that it accepted, so this is called for each of
   * them.
   *
   * @param loop the event loop that processes all of them; the caller runs on it
   */
  public static void keep(Channel accepted, Context loop) {
    ChannelPipeline listener = accepted.parent().pipeline();
    if (listener.get(AcceptLimit.class) == null) {
      listener.addFirst(new AcceptLimit(loop));
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object connection) {
    accepted++;
    if (accepted == MAX_PER_ITERATION) {
      accepted = 0;
      Channel listener = context.channel();
      listener.config().setAutoRead(false);
      // A timer set on the loop fires only after the loop has read its connections again.
      loop.runOnContext(_ -> loop.owner().setTimer(1, _ -> listener.config().setAutoRead(true)));
    }
    context.fireChannelRead(connection);
  }
}
