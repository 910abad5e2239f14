package io.discovery.rpc;

import io.discovery.os.vertx.NettyChannels;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;

/**
 * Reads an accepted connection on the event loop of the consensus, where a heartbeat does not wait
 * behind thousands of client agents. The limits of the server port still count the connection.
 */
final class ConsensusReader {
  /** Gets the state of a {@link FrameReader}, on the event loop of the server port. */
  interface Progress {
    void receiving(int held, long complete);
  }

  private final FrameReader frames;
  private final Context port;
  private final Progress progress;

  ConsensusReader(FrameReader frames, Context port, Progress progress) {
    this.frames = frames;
    this.port = port;
    this.progress = progress;
  }

  /** Moves the socket once the bytes that are being read have been handled. */
  void start(NetSocket socket, EventLoop consensus) {
    port.runOnContext(_ -> NettyChannels.move(socket, consensus, this::read));
  }

  private void read(byte[] bytes) {
    int before = frames.held();
    frames.handle(Buffer.buffer(bytes));
    int held = frames.held();
    long complete = frames.complete();
    if (Math.max(before, held) > ConnectionRegistry.SMALL_PART) {
      port.runOnContext(_ -> progress.receiving(held, complete));
    }
  }
}
