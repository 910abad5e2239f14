package io.discovery.checks;

import io.discovery.os.Failures;
import io.discovery.os.HostPort;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.proxy.ProxyConnectException;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * Why a connection failed, in the wording of Go's dialer, which users know and tools match: {@code
 * dial tcp [::1]:8140: connect: connection refused}.
 */
final class DialFailure {
  private DialFailure() {}

  /** Connecting to the address failed. */
  static String connecting(InetAddress address, int port, Throwable why) {
    return dial(address, port) + reason(why);
  }

  /** The timeout expired while connecting. */
  static String timeout(InetAddress address, int port) {
    return dial(address, port) + "i/o timeout";
  }

  /** The name could not be resolved. */
  static String resolving(String host, Throwable why) {
    String reason =
        switch (why) {
          case UnknownHostException _ -> "no such host";
          case RejectedExecutionException _ -> "the agent has too many DNS lookups in progress";
          default -> why.getMessage();
        };
    return "dial tcp: lookup " + host + ": " + reason;
  }

  /** The timeout expired while the name was being resolved. */
  static String resolvingLate(String host) {
    return "dial tcp: lookup " + host + ": i/o timeout";
  }

  private static String dial(InetAddress address, int port) {
    return "dial tcp " + new HostPort(NetUtil.toAddressString(address), port) + ": ";
  }

  private static String reason(Throwable why) {
    if (why instanceof ConnectTimeoutException || why instanceof TimeoutException) {
      return "i/o timeout";
    }
    if (why instanceof SSLException) {
      // The innermost cause describes what is wrong with a certificate.
      return "tls: " + Failures.rootCause(why).getMessage();
    }
    if (why instanceof ProxyConnectException) {
      // The rest of the message is the proxy's own text.
      Matcher status =
          Pattern.compile("status: (\\d{3})").matcher(String.valueOf(why.getMessage()));
      return status.find()
          ? "the proxy answered " + HttpResponseStatus.parseLine(status.group(1))
          : "the proxy has made no tunnel";
    }
    if (why instanceof Http2Exception) {
      return "the server does not offer HTTP/2";
    }
    String message = String.valueOf(why.getMessage());
    // Netty appends the address to the system's message: "Connection refused: /127.0.0.1:80".
    // Some builds of the JDK, such as that of Debian 13, append " (connect failed)".
    String system = message.replaceFirst("(?s)(: | \\(connect failed\\)).*", "");
    return "connect: " + system.toLowerCase(Locale.ROOT);
  }
}
