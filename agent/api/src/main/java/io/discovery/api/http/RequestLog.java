package io.discovery.api.http;

import io.discovery.document.LogText;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Logs one line for each request, at debug. The line has no query, header or body, because these
 * can contain tokens, keys and values. Belongs to one event loop.
 */
public final class RequestLog {
  private static final System.Logger LOG = System.getLogger("io.discovery.http");

  /** Longer paths are cut, characters: they can contain keys of the key/value store. */
  private static final int MAX_PATH = 512;

  /**
   * Index of the path segment that can be a token: clients of Consul send it after {@code v1},
   * {@code acl} and a verb.
   */
  private static final int TOKEN_AT = 3;

  private static final double NANOS_PER_MILLI = 1e6;

  private final HttpServerRequest request;
  private final long started = System.nanoTime();
  private boolean written;

  private RequestLog(HttpServerRequest request) {
    this.request = request;
  }

  /** The log of a new request; null if debug lines are not logged, so that it costs nothing. */
  public static @Nullable RequestLog of(HttpServerRequest request) {
    return LOG.isLoggable(System.Logger.Level.DEBUG) ? new RequestLog(request) : null;
  }

  /** The answer is complete. */
  public void finished(int status) {
    write("request finished", " status=" + status);
  }

  /** The client has disconnected. Logs nothing if the request has been answered. */
  public void closed() {
    write("request ended by the client", "");
  }

  private void write(String what, String status) {
    if (written) {
      return;
    }
    written = true;
    double millis = (System.nanoTime() - started) / NANOS_PER_MILLI;
    LOG.log(
        System.Logger.Level.DEBUG,
        what
            + " method="
            + request.method().name()
            + " path="
            + LogText.value(path(request.path()))
            + status
            + String.format(Locale.ROOT, " latency=%.3fms", millis)
            + " from="
            + client(request.remoteAddress()));
  }

  private static String client(@Nullable SocketAddress address) {
    return address == null || !address.isInetSocket() ? "unix" : address.toString();
  }

  /** The decoded path, without a segment that can be a token. */
  static String path(@Nullable String raw) {
    String path = raw == null ? "" : decoded(raw);
    List<String> parts = new ArrayList<>(List.of(path.split("/+", -1)));
    parts.removeIf(String::isEmpty);
    boolean secret =
        parts.size() > TOKEN_AT
            && parts.get(0).equalsIgnoreCase("v1")
            && parts.get(1).equalsIgnoreCase("acl");
    if (secret) {
      return "/v1/acl/" + parts.get(2) + "/<hidden>";
    }
    return path.length() <= MAX_PATH ? path : path.substring(0, MAX_PATH) + "…";
  }

  private static String decoded(String raw) {
    try {
      return PercentEncoding.decodePath(raw);
    } catch (HttpProblem malformed) {
      return "<malformed>";
    }
  }
}
