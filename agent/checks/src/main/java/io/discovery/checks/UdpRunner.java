package io.discovery.checks;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.HostPort;
import io.discovery.os.Resolver;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Sends a datagram from a connected socket, which reports an error if no process listens on the
 * port (ICMP "port unreachable", RFC 1122 section 4.1.3.3). Without a response the check fails only
 * if it expects one: most UDP servers do not respond to messages that they do not understand.
 */
final class UdpRunner {
  /** How long to wait for an error if no response is expected, ms: many times a round trip. */
  private static final long ERROR_WAIT_MILLIS = 1_000;

  private final VertxInternal vertx;
  private final Resolver resolver;

  UdpRunner(Vertx vertx, Resolver resolver) {
    // Not public API of Vert.x, whose sockets cannot connect and so miss ICMP errors.
    this.vertx = (VertxInternal) vertx;
    this.resolver = resolver;
  }

  void run(CheckKind.Udp udp, NetworkProbe<CheckResult> probe) {
    probe.onTimeout(() -> CheckResult.critical(DialFailure.resolvingLate(udp.host())));
    resolver
        .resolve(probe.context(), udp.host())
        .onSuccess(addresses -> new Run(udp, addresses, probe).next())
        .onFailure(e -> probe.end(CheckResult.critical(DialFailure.resolving(udp.host(), e))));
  }

  /** One run, which tries the addresses in turn until one does not refuse. */
  private final class Run {
    private final CheckKind.Udp udp;
    private final List<InetAddress> addresses;
    private final NetworkProbe<CheckResult> probe;
    private final String target;
    private int tried;

    Run(CheckKind.Udp udp, List<InetAddress> addresses, NetworkProbe<CheckResult> probe) {
      this.udp = udp;
      this.addresses = addresses;
      this.probe = probe;
      this.target = new HostPort(udp.host(), udp.port()).toString();
    }

    void next() {
      if (probe.over()) {
        return;
      }
      InetSocketAddress to = new InetSocketAddress(addresses.get(tried++), udp.port());
      Bootstrap bootstrap =
          new Bootstrap()
              .group(((ContextInternal) probe.context()).nettyEventLoop())
              .channelFactory(vertx.transport().datagramChannelFactory())
              .handler(new ResponseHandler(this));
      Channel channel = bootstrap.connect(to).channel();
      probe.releaseAtEnd(
          () -> {
            var _ = channel.close();
          });
      boolean expectsResponse = !udp.send().isEmpty();
      byte[] text = (expectsResponse ? udp.send().reveal() : "\n").getBytes(StandardCharsets.UTF_8);
      // Runs after the channel has connected, which does not block.
      channel.eventLoop().execute(() -> send(channel, text));
      probe.onTimeout(() -> CheckResult.critical("UDP " + target + ": no answer in time"));
      if (!expectsResponse) {
        CheckResult quiet = new CheckResult(CheckStatus.PASSING, "UDP " + target + ": not refused");
        long _ =
            vertx.setTimer(
                Math.min(ERROR_WAIT_MILLIS, probe.remaining()), _ -> passIfOpen(channel, quiet));
      }
    }

    private void send(Channel channel, byte[] text) {
      var _ =
          channel
              .writeAndFlush(Unpooled.wrappedBuffer(text))
              .addListener(
                  sent -> {
                    if (!sent.isSuccess()) {
                      refused(channel, sent.cause());
                    }
                  });
    }

    /** Passes if this address has neither responded nor refused; a later one has its own timer. */
    private void passIfOpen(Channel channel, CheckResult quiet) {
      if (channel.isOpen()) {
        probe.end(quiet);
      }
    }

    void responded() {
      probe.end(new CheckResult(CheckStatus.PASSING, "UDP connect " + target + ": Success"));
    }

    void refused(Channel channel, Throwable why) {
      if (!channel.isOpen()) {
        return;
      }
      var _ = channel.close();
      if (tried < addresses.size()) {
        next();
      } else {
        boolean unreachable = why instanceof PortUnreachableException;
        String reason = unreachable ? "connection refused" : String.valueOf(why.getMessage());
        probe.end(CheckResult.critical("UDP " + target + ": " + reason));
      }
    }
  }

  /** Receives a response, or the error that no process listens on the port. */
  private static final class ResponseHandler extends SimpleChannelInboundHandler<DatagramPacket> {
    private final Run run;

    ResponseHandler(Run run) {
      this.run = run;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
      run.responded();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable why) {
      run.refused(context.channel(), why);
    }
  }
}
