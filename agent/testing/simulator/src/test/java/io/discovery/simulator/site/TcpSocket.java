package io.discovery.simulator.site;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.GenericFutureListener;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.ReflectionSupport;

/** One end of a connection to the server port, as a socket of Vert.x and as a channel of Netty. */
public final class TcpSocket {
  private static final CompletableFuture<Boolean> WRITTEN = CompletableFuture.completedFuture(true);

  final TcpSocket peer;
  final Facade channel = new Facade(new NettyChannel(), "alloc", "pipeline", "addFirst");
  Consumer<byte[]> reader = _ -> {};

  private final HostProcess process;
  private final Facade facade = new Facade(this, "setWriteQueueMaxSize", "exceptionHandler");
  private final Pipe out;
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

  /** Creates both ends. */
  TcpSocket(HostProcess own, HostProcess other) {
    this(own, other, null);
  }

  private TcpSocket(HostProcess own, HostProcess other, @Nullable TcpSocket first) {
    process = own;
    out = new Pipe(own, other, this::close);
    peer = first == null ? new TcpSocket(other, own, this) : first;
    var _ = own.ended.acceptEither(closed, _ -> out.close(peer::close));
  }

  static TcpSocket of(NetSocket socket) {
    return (TcpSocket) ((Facade) Proxy.getInvocationHandler(socket)).model;
  }

  NetSocket vertx() {
    return facade.as(NetSocket.class);
  }

  public NetSocket handler(Handler<Buffer> handler) {
    reader = bytes -> handler.handle(Buffer.buffer(bytes));
    return vertx();
  }

  public NetSocket closeHandler(Handler<@Nullable Void> handler) {
    var _ = closed.thenRun(() -> process.loops.runOnContext(handler));
    return vertx();
  }

  public SocketAddress remoteAddress() {
    return SocketAddress.inetSocketAddress(peer.address());
  }

  private InetSocketAddress address() {
    return new InetSocketAddress(InetAddress.ofLiteral(process.host.ip), Host.SERVER_PORT);
  }

  public Future<Void> write(Buffer bytes) {
    send(bytes.getBytes());
    return Future.succeededFuture();
  }

  private void send(byte[] bytes) {
    if (!closed.isDone() && bytes.length > 0) {
      out.send(bytes.length, () -> peer.received(bytes));
    }
  }

  private void received(byte[] bytes) {
    if (!closed.isDone()) {
      reader.accept(bytes);
    }
  }

  public Future<Void> close() {
    closed.complete(true);
    return Future.succeededFuture();
  }

  /** The methods that Netty names as Vert.x does, and those that only it has. */
  public final class NettyChannel {
    private final ChannelFuture written =
        new Facade(new Listeners(WRITTEN)).as(ChannelFuture.class);

    public ChannelFuture writeAndFlush(ByteBuf bytes) {
      send(ByteBufUtil.getBytes(bytes));
      return written;
    }

    public boolean isActive() {
      return !closed.isDone();
    }

    public ChannelFuture closeFuture() {
      return new Facade(new Listeners(closed)).as(ChannelFuture.class);
    }

    public ByteBuf ioBuffer(int size) {
      return Unpooled.buffer(size);
    }

    public EventLoop eventLoop() {
      return process.loops.facade.as(EventLoop.class);
    }

    public boolean isWritable() {
      return true;
    }

    public InetSocketAddress localAddress() {
      return address();
    }

    public InetSocketAddress remoteAddress() {
      return peer.address();
    }
  }

  /** A future of Netty. */
  public record Listeners(CompletableFuture<?> done) {
    public void addListener(GenericFutureListener<?> listener) {
      var _ = done.thenRun(() -> ReflectionSupport.invokeMethod(COMPLETE, listener, (Object) null));
    }
  }

  private static final Method COMPLETE = GenericFutureListener.class.getMethods()[0];
}
