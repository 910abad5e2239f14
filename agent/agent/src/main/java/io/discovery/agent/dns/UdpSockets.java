package io.discovery.agent.dns;

import java.io.IOException;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.util.HashMap;
import java.util.Map;

/**
 * Binds the UDP sockets for DNS. In a socket that is bound early, the kernel keeps the queries that
 * arrive while the agent starts, instead of refusing them. Any thread.
 */
public final class UdpSockets implements AutoCloseable {
  /**
   * Size of the kernel's receive buffer, in bytes: some 3,000 queries by the kernel's accounting,
   * which wait while the listener is busy or not scheduled. The kernel may grant less.
   */
  private static final int RECEIVE_BUFFER = 4 << 20;

  private final Map<InetSocketAddress, DatagramChannel> early = new HashMap<>();

  /** Binds a socket if that is possible now. */
  public synchronized void bindEarly(InetSocketAddress at) {
    try {
      early.put(at, bind(at));
    } catch (IOException e) {
      // take() tries again and reports it. A second agent first meets the locked data directory,
      // whose error says more.
    }
  }

  /** Returns a bound socket, which the caller has to close. */
  synchronized DatagramChannel take(InetSocketAddress at) throws IOException {
    DatagramChannel bound = early.remove(at);
    return bound == null ? bind(at) : bound;
  }

  static DatagramChannel bind(InetSocketAddress at) throws IOException {
    DatagramChannel channel =
        DatagramChannel.open(
            at.getAddress() instanceof Inet4Address
                ? StandardProtocolFamily.INET
                : StandardProtocolFamily.INET6);
    try {
      return channel.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER).bind(at);
    } catch (BindException e) {
      channel.close();
      throw ListenFailure.of("udp", at, e);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  /** Closes the sockets that were not taken. */
  @Override
  public synchronized void close() {
    for (DatagramChannel each : early.values()) {
      try {
        each.close();
      } catch (IOException e) {
        // Linux releases the descriptor even if close() fails.
      }
    }
    early.clear();
  }
}
