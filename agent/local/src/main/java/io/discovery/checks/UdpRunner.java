package io.discovery.checks;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.ConnectAttempts;
import io.discovery.os.HostPort;
import io.discovery.os.Resolver;
import io.discovery.os.vertx.NettyChannels;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends a datagram from a connected socket, which reports an error if no process listens on the
 * port (ICMP "port unreachable", RFC 1122 section 4.1.3.3). Without a response the check fails only
 * if it expects one: most UDP servers do not respond to messages that they do not understand.
 */
final class UdpRunner {
  /** How long to wait for an error if no response is expected, ms: many times a round trip. */
  private static final long ERROR_WAIT_MILLIS = 1_000;

  private static final String NO_ANSWER = "no answer in time";

  private final Vertx vertx;
  private final Resolver resolver;

  UdpRunner(Vertx vertx, Resolver resolver) {
    this.vertx = vertx;
    this.resolver = resolver;
  }

  void run(CheckKind.Udp udp, NetworkProbe<CheckResult> probe) {
    probe.onTimeout(() -> CheckResult.critical(DialFailure.resolvingLate(udp.host())));
    resolver
        .resolve(probe.context(), udp.host())
        .onSuccess(addresses -> new Run(udp, addresses, probe).next())
        .onFailure(e -> probe.end(CheckResult.critical(DialFailure.resolving(udp.host(), e))));
  }

  /**
   * One run, which tries the addresses in turn. A response may take longer than the share of its
   * address, so a silent one stays open while the next is asked.
   */
  private final class Run {
    private final CheckKind.Udp udp;
    private final ConnectAttempts<String> attempts;
    private final NetworkProbe<CheckResult> probe;
    private final String target;
    private final List<Channel> channels = new ArrayList<>();
    private @Nullable Channel current;
    private long timer = -1;

    Run(CheckKind.Udp udp, List<InetAddress> addresses, NetworkProbe<CheckResult> probe) {
      this.udp = udp;
      this.attempts = new ConnectAttempts<>(addresses, udp.port(), probe.remaining());
      this.probe = probe;
      this.target = new HostPort(udp.host(), udp.port()).toString();
    }

    void next() {
      if (probe.over()) {
        return;
      }
      InetSocketAddress to = attempts.address();
      // The sockets of Vert.x cannot connect, and so miss ICMP errors.
      Bootstrap bootstrap =
          new Bootstrap()
              .group(NettyChannels.eventLoop(probe.context()))
              .channel(NioDatagramChannel.class)
              .handler(new ResponseHandler(this));
      ChannelFuture connected = bootstrap.connect(to);
      Channel channel = connected.channel();
      channels.add(channel);
      current = channel;
      probe.releaseAtEnd(this::release);
      boolean expectsResponse = !udp.send().isEmpty();
      byte[] text = (expectsResponse ? udp.send().reveal() : "\n").getBytes(StandardCharsets.UTF_8);
      // Connecting does not block. It fails if the host has no route to this address.
      var _ = connected.addListener(_ -> probe.context().runOnContext(_ -> send(connected, text)));
      probe.onTimeout(() -> CheckResult.critical("UDP " + target + ": " + NO_ANSWER));
      if (!expectsResponse) {
        CheckResult quiet = new CheckResult(CheckStatus.PASSING, "UDP " + target + ": not refused");
        timer =
            vertx.setTimer(Math.min(ERROR_WAIT_MILLIS, probe.remaining()), _ -> probe.end(quiet));
      } else if (!attempts.isLast()) {
        timer = vertx.setTimer(attempts.timeoutMillis(), _ -> failed(NO_ANSWER));
      }
    }

    private void release() {
      vertx.cancelTimer(timer);
      for (Channel each : channels) {
        var _ = each.close();
      }
    }

    private void send(ChannelFuture connected, byte[] text) {
      Channel channel = connected.channel();
      if (!connected.isSuccess()) {
        refused(channel, connected.cause());
        return;
      }
      if (Dialer.isConnectedToItself(channel)) {
        // It has got the port because nothing listens there, and would answer itself.
        refused(channel, new PortUnreachableException());
        return;
      }
      var _ =
          channel
              .writeAndFlush(Unpooled.wrappedBuffer(text))
              .addListener(sent -> {
                if (!sent.isSuccess()) {
                  refused(channel, sent.cause());
                }
              });
    }

    void responded() {
      probe.end(new CheckResult(CheckStatus.PASSING, "UDP connect " + target + ": Success"));
    }

    void refused(Channel channel, Throwable why) {
      var _ = channel.close();
      if (channel.equals(current)) {
        boolean unreachable = why instanceof PortUnreachableException;
        failed(unreachable ? "connection refused" : String.valueOf(why.getMessage()));
      }
    }

    private void failed(String why) {
      current = null;
      vertx.cancelTimer(timer);
      String reason = attempts.failed(why);
      if (reason == null) {
        next();
      } else if (channels.stream().noneMatch(Channel::isOpen)) {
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
