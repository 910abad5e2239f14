package io.discovery.rpc;

import io.discovery.acl.Caller;
import io.discovery.catalog.values.FoldedNames;
import io.discovery.os.Failures;
import io.discovery.os.vertx.NettyChannels;
import io.discovery.rpc.wire.Frame;
import io.discovery.rpc.wire.Hello;
import io.discovery.rpc.wire.Refusal;
import io.discovery.rpc.wire.TlsOffer;
import io.discovery.tls.Tls;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The beginning of a connection between two datacenters. Used by the event loop.
 *
 * <ol>
 *   <li>Both sides name their datacenter in a plain hello, the dialer first. The name selects the
 *       certificate authority, so that an authority is trusted for one datacenter only.
 *   <li>If both expect TLS, its handshake follows.
 *   <li>The dialer sends its whole hello. The other side admits it and sends its own, or a refusal.
 * </ol>
 */
final class DatacenterHandshake {
  /** Time for all steps, ms: several round trips around the earth, and the signatures. */
  private static final long TIMEOUT_MILLIS = 8_000;

  private static final int MAX_HELLO_BYTES = 4 << 10;

  private final NetSocket socket;
  private final Context loop;
  private final PeerIdentity self;
  private final DatacenterHandler handler;
  private final CompletableFuture<DatacenterConnection> result;
  private FrameReader reader = new FrameReader(MAX_HELLO_BYTES, this::firstFrame, this::refuse);
  private Supplier<Caller> caller = () -> new Caller.Host("", false);
  private String dialed = "";
  private String datacenter = "";
  private @Nullable Tls secured;
  private @Nullable DatacenterConnection connection;

  DatacenterHandshake(
      NetSocket socket,
      Context loop,
      PeerIdentity self,
      DatacenterHandler handler,
      CompletableFuture<DatacenterConnection> result) {
    this.socket = socket;
    this.loop = loop;
    this.self = self;
    this.handler = handler;
    this.result = result;
  }

  void dialed(String address) {
    dialed = address;
    start();
    Buffer first = Buffer.buffer().appendByte(DatacenterMarker.FIRST_BYTE);
    FrameReader.append(first, name(false));
    var _ = socket.write(first);
  }

  void accepted(Supplier<Caller> proven) {
    caller = proven;
    start();
  }

  private void start() {
    socket.handler(bytes -> {
      if (connection != null) {
        connection.received();
      }
      reader.handle(bytes);
    });
    socket.closeHandler(_ -> fail("the connection was closed"));
    socket.exceptionHandler(e -> fail(String.valueOf(e.getMessage())));
    long timer =
        loop.owner()
            .setTimer(
                TIMEOUT_MILLIS, _ -> fail("it did not answer within " + TIMEOUT_MILLIS + " ms"));
    var _ = result.whenComplete((_, _) -> loop.owner().cancelTimer(timer));
  }

  private Frame name(boolean tls) {
    return Frame.newBuilder()
        .setHello(
            Hello.newBuilder()
                .setDatacenter(self.datacenter())
                .setTlsOffer(tls ? TlsOffer.TLS_OFFER_AVAILABLE : TlsOffer.TLS_OFFER_NONE))
        .build();
  }

  /** Returns null after it has ended the handshake. */
  private @Nullable Hello hello(Frame frame) {
    if (frame.hasHello()) {
      return frame.getHello();
    }
    fail("it refused: " + frame.getRefusal().getWhy());
    return null;
  }

  private void firstFrame(Frame frame) {
    Hello hello = hello(frame);
    if (hello == null) {
      return;
    }
    // Bytes that follow the plain hello must not pass for bytes that TLS has protected.
    reader.end();
    datacenter = FoldedNames.fold(hello.getDatacenter());
    if (datacenter.equals(FoldedNames.fold(self.datacenter()))) {
      end(name(false), CallFailure.ownDatacenter());
      return;
    }
    Tls tls;
    try {
      tls = handler.tls(datacenter);
    } catch (IllegalArgumentException e) {
      refuse(String.valueOf(e.getMessage()));
      return;
    }
    if (dialed.isEmpty()) {
      socket.write(FrameReader.buffer(name(tls != null))).onSuccess(_ -> secure(tls));
    } else if ((hello.getTlsOffer() == TlsOffer.TLS_OFFER_AVAILABLE) != (tls != null)) {
      refuse(
          ("the servers of %1$s expect TLS, but those of %2$s do not. To use TLS, give the servers"
               + " of %2$s certificates and enable TLS on both sides. To connect without TLS, edit"
               + " \"datacenters\" on the servers of %1$s and set \"tls\": false for %2$s")
              .formatted(
                  tls == null ? datacenter : self.datacenter(),
                  tls == null ? self.datacenter() : datacenter));
    } else {
      secure(tls);
      sendHello();
    }
  }

  private void secure(@Nullable Tls tls) {
    reader = new FrameReader(MAX_HELLO_BYTES, this::nextFrame, this::refuse);
    if (tls != null) {
      secured = tls;
      tls.secureForAnyName(
          NettyChannels.of(socket),
          !dialed.isEmpty(),
          why ->
              fail(
                  ("TLS with %s failed: %s (if the datacenters have different CAs, set ca_file in"
                          + " \"datacenters\" on each side to the other side's CA)")
                      .formatted(datacenter, why)));
    }
  }

  private void sendHello() {
    Frame hello = Frame.newBuilder().setHello(self.hello(ConnectionPurpose.CALLS)).build();
    var _ = socket.write(FrameReader.buffer(hello));
  }

  private void nextFrame(Frame frame) {
    if (connection != null) {
      connection.frame(frame);
      return;
    }
    Hello hello = hello(frame);
    if (hello == null) {
      return;
    }
    PeerIdentity said = PeerIdentity.of(hello);
    DatacenterHandler.Peer peer =
        new DatacenterHandler.Peer(
            new PeerIdentity(
                said.server(), said.cluster(), datacenter, said.principal(), false, caller.get()),
            InetAddress.ofLiteral(socket.remoteAddress().hostAddress()),
            dialed,
            secured == null ? null : secured.names(NettyChannels.of(socket)));
    String refusal =
        FoldedNames.fold(said.datacenter()).equals(datacenter)
            ? handler.refusal(peer)
            : "it sent two different datacenter names in the handshake";
    if (refusal != null) {
      refuse(refusal);
      return;
    }
    if (dialed.isEmpty()) {
      sendHello();
    }
    reader.allow(ConnectionPurpose.CALLS.maxFrameBytes);
    DatacenterConnection opened = new DatacenterConnection(socket, loop, peer, handler);
    connection = opened;
    handler.connected(opened);
    result.complete(opened);
  }

  private void refuse(String why) {
    end(Frame.newBuilder().setRefusal(Refusal.newBuilder().setWhy(why)).build(), why);
  }

  private void end(Frame last, String why) {
    end(last, new CallFailure(false, why));
  }

  private void end(Frame last, CallFailure failure) {
    var _ = socket.write(FrameReader.buffer(last));
    // The write is flushed when the loop has handled what it has read.
    reader.end();
    loop.runOnContext(_ -> fail(Failures.reason(failure)));
    result.completeExceptionally(failure);
  }

  /** Closes the connection at once: a peer that does not read would delay an orderly close. */
  void fail(String why) {
    reader.end();
    result.completeExceptionally(new CallFailure(false, why));
    if (connection != null) {
      connection.end(why);
    } else {
      NettyChannels.abort(socket);
    }
  }
}
