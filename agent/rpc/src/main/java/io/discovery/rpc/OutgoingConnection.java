package io.discovery.rpc;

import io.discovery.os.Failures;
import io.discovery.os.vertx.NettyChannels;
import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Refusal;
import io.discovery.tls.PeerCertificate;
import io.vertx.core.Context;
import io.vertx.core.net.NetSocket;
import java.net.InetAddress;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** A connection that this agent has opened. Used by the event loop. */
final class OutgoingConnection {
  private static final long HELLO_MILLIS = 5_000;

  private final NetSocket socket;
  private final ConnectionPurpose purpose;
  private final PeerIdentity self;
  private final Context loop;
  private final Consumer<String> failed;
  private final FrameReader reader;

  /** Writes frames once both sides have sent their hello. */
  final FrameWriter writer;

  private boolean helloReceived;
  private boolean ended;
  private boolean alerted;

  /**
   * @param self identity that this agent sends in its hello
   * @param frames receives the frames of the peer
   * @param failed called with the reason if the connection fails, but not after {@link #end}
   */
  OutgoingConnection(
      NetSocket socket,
      ConnectionPurpose purpose,
      PeerIdentity self,
      Context loop,
      BiConsumer<OutgoingConnection, Frame> frames,
      Consumer<String> failed) {
    this.socket = socket;
    this.purpose = purpose;
    this.self = self;
    this.loop = loop;
    this.failed = failed;
    reader =
        new FrameReader(
            purpose.maxFrameBytes,
            frame -> frames.accept(this, frame),
            why -> failed("invalid data: " + why));
    writer = new FrameWriter(socket);
  }

  /** Sends the hello and starts to read. */
  void start() {
    socket.handler(reader);
    socket.closeHandler(_ -> failed("the connection was closed"));
    socket.exceptionHandler(e -> {
      alerted = Failures.rootCause(e) instanceof SSLHandshakeException;
      failed(String.valueOf(e.getMessage()));
    });
    write(Frame.newBuilder().setHello(self.hello(purpose)).build());
    loop.owner()
        .setTimer(
            HELLO_MILLIS,
            _ -> {
              if (!helloReceived) {
                failed("it did not answer the handshake within %d ms".formatted(HELLO_MILLIS));
              }
            });
  }

  /**
   * Whether the peer has refused this agent's certificate. In TLS 1.3 it checks nothing else after
   * the handshake has ended on this side.
   */
  boolean isCertificateRefused() {
    return alerted;
  }

  /** The verified certificate of the peer; null without TLS. */
  @Nullable PeerCertificate certificate() {
    return PeerCertificate.of(NettyChannels.of(socket));
  }

  InetAddress address() {
    return InetAddress.ofLiteral(socket.remoteAddress().hostAddress());
  }

  private void failed(String why) {
    if (!ended) {
      failed.accept(why);
    }
  }

  /** Writes a frame at once, before other waiting frames. */
  private void write(Frame frame) {
    var _ = socket.write(FrameReader.buffer(frame));
  }

  /** Records that the peer has sent its hello and was accepted. */
  void helloReceived() {
    helloReceived = true;
  }

  /** Returns whether both sides have sent their hello, so that other frames may follow. */
  boolean isHelloReceived() {
    return helloReceived;
  }

  /** Returns whether this agent's identity has changed since it sent its hello. */
  boolean isOutdated(PeerIdentity now) {
    return !now.equals(self);
  }

  /**
   * Tells the peer that the connection closes intentionally. Otherwise the peer would assume that
   * this agent has failed.
   */
  void announceClose() {
    if (helloReceived) {
      Refusal refusal = Refusal.newBuilder().setWhy("the connection is no longer needed").build();
      write(Frame.newBuilder().setRefusal(refusal).build());
    }
  }

  /** Closes the connection; {@code failed} is not called any more. */
  void end() {
    ended = true;
    reader.end();
    var _ = socket.close();
  }
}
