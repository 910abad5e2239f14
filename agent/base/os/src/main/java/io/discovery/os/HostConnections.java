package io.discovery.os;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/** Resolves a host and runs its {@link ConnectAttempts}, on a thread that may block. */
public final class HostConnections {
  /** Most addresses of one name, so that each gets a useful share of a timeout. */
  private static final int MAX_ADDRESSES = 8;

  /** Longest wait while another address is left, ms: TCP repeats a lost first packet twice. */
  private static final int MAX_SHARE_MILLIS = 4_000;

  /** Connects to one address. It must send nothing that may not be repeated at the next one. */
  public interface Attempt<T> {
    /** Returns the connection, or releases what it has opened. */
    T connect(InetSocketAddress address, int timeoutMillis) throws IOException;
  }

  private HostConnections() {}

  /**
   * Returns the result of the first attempt that succeeds.
   *
   * @param timeoutMillis for all attempts together; 0 for no limit
   */
  public static <T> T connect(String host, int port, int timeoutMillis, Attempt<T> attempt)
      throws IOException {
    ConnectAttempts<IOException> attempts =
        new ConnectAttempts<>(
            limited(InetAddress.getAllByName(host)),
            port,
            timeoutMillis == 0 ? Integer.MAX_VALUE : timeoutMillis);
    while (true) {
      int share = attempts.timeoutMillis();
      try {
        return attempt.connect(
            attempts.address(), attempts.isLast() ? share : Math.min(share, MAX_SHARE_MILLIS));
      } catch (IOException e) {
        IOException failure = attempts.failed(e);
        if (failure != null) {
          throw failure;
        }
      }
    }
  }

  /** Opens a TCP connection. */
  public static Socket open(String host, int port, int timeoutMillis) throws IOException {
    return connect(
        host,
        port,
        timeoutMillis,
        (address, millis) -> {
          // A socket that cannot connect closes itself.
          Socket socket = new Socket(Proxy.NO_PROXY);
          socket.connect(address, millis);
          return socket;
        });
  }

  /**
   * Returns the address for a library that cannot repeat an attempt. If the host has several, this
   * costs a connection that is closed at once.
   */
  public static InetSocketAddress reachable(String host, int port, int timeoutMillis)
      throws IOException {
    InetAddress[] all = InetAddress.getAllByName(host);
    if (all.length == 1 && !all[0].isAnyLocalAddress()) {
      return new InetSocketAddress(all[0], port);
    }
    try (Socket probe = open(host, port, timeoutMillis)) {
      return new InetSocketAddress(probe.getInetAddress(), port);
    }
  }

  /** Returns whether the JDK would connect to this address of a host by itself. */
  public static boolean isDefault(String host, InetSocketAddress address)
      throws UnknownHostException {
    return InetAddress.getByName(host).equals(address.getAddress());
  }

  /**
   * Returns what makes the JDK's client of plain HTTP connect to this address of a host. It has no
   * other way to take one than as a proxy. The request then has the whole URL as its target, which
   * every server must accept (RFC 9112, section 3.2.2).
   */
  public static Proxy httpRoute(String host, InetSocketAddress address)
      throws UnknownHostException {
    return isDefault(host, address) ? Proxy.NO_PROXY : new Proxy(Proxy.Type.HTTP, address);
  }

  /** The JDK lists one family after the other, so the last address keeps the second one usable. */
  static List<InetAddress> limited(InetAddress[] all) {
    if (all.length <= MAX_ADDRESSES) {
      return List.of(all);
    }
    List<InetAddress> some = new ArrayList<>(List.of(all).subList(0, MAX_ADDRESSES));
    InetAddress last = all[all.length - 1];
    if (last.getAddress().length != some.getLast().getAddress().length) {
      some.set(MAX_ADDRESSES - 1, last);
    }
    return List.copyOf(some);
  }
}
