package io.discovery.checks;

import io.discovery.os.HostPort;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/**
 * Why a connection failed, in the wording of Go's dialer, which users know and tools match: {@code
 * dial tcp [::1]:8140: connect: connection refused}.
 */
final class DialFailure extends Exception {
  private static final long serialVersionUID = 1L;

  private DialFailure(String message) {
    super(message, null, false, false);
  }

  /** Connecting to the address failed. */
  static DialFailure connecting(InetAddress address, int port, Throwable why) {
    return new DialFailure("dial tcp " + text(address, port) + ": " + reason(why));
  }

  /** The timeout expired while connecting. */
  static DialFailure timeout(InetAddress address, int port) {
    return new DialFailure("dial tcp " + text(address, port) + ": i/o timeout");
  }

  /** The name could not be resolved. */
  static DialFailure resolving(String host, Throwable why) {
    String reason =
        switch (why) {
          case UnknownHostException _ -> "no such host";
          case RejectedExecutionException _ -> "too many names are being looked up";
          default -> String.valueOf(why.getMessage());
        };
    return new DialFailure("dial tcp: lookup " + host + ": " + reason);
  }

  /** The timeout expired while the name was being resolved. */
  static DialFailure resolvingLate(String host) {
    return new DialFailure("dial tcp: lookup " + host + ": i/o timeout");
  }

  /** {@code 127.0.0.1:80}, {@code [::1]:80}. */
  private static String text(InetAddress address, int port) {
    return new HostPort(NetUtil.toAddressString(address), port).toString();
  }

  /** The innermost cause describes what is wrong with a certificate. */
  private static String innermost(Throwable why) {
    Throwable cause = why;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return String.valueOf(cause.getMessage());
  }

  private static String reason(Throwable why) {
    if (why instanceof ConnectTimeoutException || why instanceof TimeoutException) {
      return "i/o timeout";
    }
    if (why instanceof SSLException) {
      return "tls: " + innermost(why);
    }
    if (why instanceof Http2Exception) {
      return "the server does not offer HTTP/2";
    }
    String message = String.valueOf(why.getMessage());
    // Netty appends the address to the system's message: "Connection refused: /127.0.0.1:80".
    int address = message.indexOf(": ");
    String system = address < 0 ? message : message.substring(0, address);
    return "connect: " + system.toLowerCase(Locale.ROOT);
  }
}
