package io.discovery.agent.dns;

import io.discovery.dns.DnsResponder;
import io.discovery.dns.DnsSettings;
import io.discovery.dns.Transport;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import org.jspecify.annotations.Nullable;

/** Answers UDP queries at one address, on a thread of its own. */
final class UdpListener implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(UdpListener.class.getName());

  /**
   * Size of the kernel's receive buffer, in bytes: some 3,000 queries by the kernel's accounting,
   * which wait while the thread is busy or not scheduled. The kernel may grant less.
   */
  private static final int RECEIVE_BUFFER = 4 << 20;

  /** How long {@link #close} waits for the thread, in milliseconds; it usually takes one. */
  private static final long STOP_MILLIS = 2_000;

  /** Number of failures. Only those whose number is a power of two are logged. */
  private long failures;

  private final DatagramChannel channel;
  private final InetSocketAddress address;
  private final DnsCatalog catalog;
  private final DeferredQueries deferred;
  private final @Nullable ZoneTransfers transfers;
  private final DnsCounters counters;
  private final DnsResponder responder;
  private final Thread thread;

  private UdpListener(
      DatagramChannel channel,
      InetSocketAddress address,
      DnsCatalog catalog,
      DeferredQueries deferred,
      @Nullable ZoneTransfers transfers,
      DnsSettings settings,
      DnsCounters counters) {
    this.counters = counters;
    this.channel = channel;
    this.address = address;
    this.catalog = catalog;
    this.deferred = deferred;
    this.transfers = transfers;
    this.responder = new DnsResponder(settings, deferred.forwards());
    this.thread =
        Thread.ofPlatform()
            .name("dns-udp-" + address.getAddress().getHostAddress())
            .daemon()
            .unstarted(this::serve);
  }

  static UdpListener bind(
      InetSocketAddress at,
      DnsCatalog catalog,
      DeferredQueries deferred,
      @Nullable ZoneTransfers transfers,
      DnsSettings settings,
      DnsCounters counters)
      throws IOException {
    DatagramChannel channel =
        DatagramChannel.open(
            at.getAddress() instanceof Inet4Address
                ? StandardProtocolFamily.INET
                : StandardProtocolFamily.INET6);
    try {
      channel.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER);
      channel.bind(at);
      InetSocketAddress bound = (InetSocketAddress) channel.getLocalAddress();
      return new UdpListener(channel, bound, catalog, deferred, transfers, settings, counters);
    } catch (BindException e) {
      channel.close();
      throw ListenFailure.of("udp", at, e);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  void start() {
    thread.start();
  }

  InetSocketAddress address() {
    return address;
  }

  private void serve() {
    ByteBuffer query = ByteBuffer.allocateDirect(DnsResponder.MAX_QUERY);
    ByteBuffer answer = ByteBuffer.allocateDirect(DnsResponder.MAX_UDP);
    long seed = System.nanoTime();
    while (true) {
      try {
        SocketAddress client = channel.receive(query.clear());
        query.flip();
        InetAddress sender = ((InetSocketAddress) client).getAddress();
        answer.clear();
        byte[] forSecondary = transfers == null ? null : transfers.answer(query, sender);
        int length =
            forSecondary == null
                ? responder.respond(catalog, query, answer, Transport.UDP, seed++, sender)
                : answer.put(forSecondary).position();
        if (length > 0) {
          channel.send(answer.flip(), client);
          counters.answered(Transport.UDP, answer);
        } else if (length < 0) {
          deferred.add(
              query.rewind(),
              length == DnsResponder.FOREIGN ? null : responder,
              sender,
              Transport.UDP,
              later -> send(later, client));
        } else {
          counters.dropped(Transport.UDP);
        }
      } catch (ClosedChannelException e) {
        return;
      } catch (IOException | RuntimeException | OutOfMemoryError e) {
        // A failed response, for instance to an unreachable address, must not end this thread.
        failed(e);
      }
    }
  }

  private void send(ByteBuffer answer, SocketAddress client) {
    try {
      channel.send(answer, client);
    } catch (IOException e) {
      // The client or this listener no longer exists.
    }
  }

  private void failed(Throwable e) {
    failures++;
    if (Long.bitCount(failures) == 1) {
      LOG.log(
          Level.WARNING,
          "dns answer failed transport=udp address="
              + address
              + " times="
              + failures
              + "; the client repeats its query; check the cause if this continues",
          e);
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
      if (thread.isAlive()) {
        thread.join(STOP_MILLIS);
      }
    } catch (IOException e) {
      LOG.log(Level.WARNING, "dns socket did not close address=" + address, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
