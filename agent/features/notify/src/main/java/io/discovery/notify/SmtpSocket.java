package io.discovery.notify;

import io.discovery.os.HostConnections;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.regex.Pattern;

/** The TCP connection to a mail server. */
final class SmtpSocket extends Socket {
  private static final int CONNECT_MILLIS = 10_000;

  /** Longest silence of the mail server, ms. */
  private static final int IDLE_MILLIS = 30_000;

  /** Most bytes from the server, TLS included. The library keeps a reply of any size in memory. */
  private static final int MAX_BYTES = 1 << 20;

  /** RFC 5321, section 4.1.2, with at least two labels. A top-level domain is not a number. */
  private static final Pattern QUALIFIED =
      Pattern.compile("(?i)([a-z0-9]([a-z0-9-]*[a-z0-9])?\\.)+[a-z]([a-z0-9-]*[a-z0-9])?");

  private long received;

  private SmtpSocket() {
    super(Proxy.NO_PROXY);
  }

  /** Connects to the first address of the host that answers: RFC 5321, section 5.1. */
  static SmtpSocket open(String host, int port) throws IOException {
    return HostConnections.connect(
        host, port, CONNECT_MILLIS, (address, millis) -> open(host, address, millis));
  }

  private static SmtpSocket open(String host, InetSocketAddress address, int timeoutMillis)
      throws IOException {
    SmtpSocket socket = new SmtpSocket();
    try {
      // The library verifies the certificate for the name of the socket's address. An address
      // without one would get it from a reverse lookup, which anybody on the way can answer.
      InetAddress named = InetAddress.getByAddress(host, address.getAddress().getAddress());
      socket.connect(new InetSocketAddress(named, address.getPort()), timeoutMillis);
      socket.setSoTimeout(IDLE_MILLIS);
      return socket;
    } catch (IOException e) {
      socket.abort();
      throw e;
    }
  }

  /** The argument of EHLO: a full domain name, or else an address literal (RFC 5321, 4.1.4). */
  static String clientName(String node, InetAddress local) {
    if (QUALIFIED.matcher(node).matches()) {
      return node;
    }
    String address = local.getHostAddress().replaceFirst("%.*", "");
    return "[" + (local instanceof Inet6Address ? "IPv6:" : "") + address + "]";
  }

  /** Closes the connection, which ends a blocked read or write. Any thread. */
  void abort() {
    try {
      close();
    } catch (IOException e) {
      // Nothing more is sent or read.
    }
  }

  @Override
  public InputStream getInputStream() throws IOException {
    return new FilterInputStream(super.getInputStream()) {
      @Override
      public int read() throws IOException {
        count(1);
        return in.read();
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        int read = in.read(bytes, offset, length);
        count(Math.max(0, read));
        return read;
      }
    };
  }

  private void count(int bytes) throws IOException {
    received += bytes;
    if (received > MAX_BYTES) {
      throw new IOException("its replies have more than " + (MAX_BYTES >> 20) + " MiB");
    }
  }
}
