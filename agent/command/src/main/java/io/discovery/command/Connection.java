package io.discovery.command;

import io.discovery.api.http.HttpLookups;
import io.discovery.catalog.refusal.RefusalCode;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.os.HostConnections;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the HTTP API of an agent, discovery's or Consul's, and blocks. It uses the
 * JDK's {@link HttpURLConnection}, which loads fastest, and never a proxy of the environment,
 * because the agent runs on this host or near it.
 *
 * @param token empty for none
 * @param tls for HTTPS; null for plain HTTP
 * @param readTimeout longest wait for the next bytes; zero for no limit
 * @param redirects whether a GET request follows them; with credentials only on the same server
 */
public record Connection(
    AgentUrl url,
    Secret token,
    @Nullable SSLSocketFactory tls,
    Duration connectTimeout,
    Duration readTimeout,
    boolean redirects) {
  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

  /** The limit of Go's client. */
  private static final int MAX_REDIRECTS = 10;

  /** A response whose body has not been read yet. The caller closes the body. */
  public record Incoming(int status, Function<String, @Nullable String> headers, InputStream body) {
    /** The response with the body that the caller has read. */
    public Response with(byte[] content) {
      String index = headers.apply(Response.INDEX);
      boolean filtered = "true".equals(headers.apply("X-Consul-Results-Filtered-By-ACLs"));
      return new Response(
          status,
          content,
          index == null ? 0 : Long.parseUnsignedLong(index),
          filtered,
          headers.apply(RefusalCode.HEADER));
    }
  }

  /** Sends a request, with or without a body. */
  public Incoming open(String method, String target, byte @Nullable [] body) throws IOException {
    return body == null
        ? open(method, target, null, 0)
        : open(method, target, new ByteArrayInputStream(body), body.length);
  }

  Incoming open(String method, String target, @Nullable InputStream body, long length)
      throws IOException {
    if (url.base().startsWith(AgentUrl.UNIX)) {
      return UnixRequests.open(this, method, target, body, length);
    }
    URI uri = URI.create(url.base() + target);
    HttpURLConnection http = send(method, uri, body, length);
    // A redirected write would change another key than the one that was named.
    for (int i = 0; redirects && method.equals("GET") && i < MAX_REDIRECTS; i++) {
      String location = http.getHeaderField("Location");
      if (location == null || !REDIRECTS.contains(http.getResponseCode())) {
        break;
      }
      http.disconnect();
      uri = redirected(uri, location);
      http = send(method, uri, null, 0);
    }
    int status = http.getResponseCode();
    InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream();
    return new Incoming(
        status, http::getHeaderField, in == null ? InputStream.nullInputStream() : in);
  }

  private URI redirected(URI from, String location) throws IOException {
    try {
      HttpUrl before = HttpUrl.of(from.toString());
      HttpUrl next = before.resolve(location);
      boolean anonymous = token.isEmpty() && url.user().isEmpty();
      if (!next.isSameOrigin(before) && !(anonymous && next.tls() == before.tls())) {
        throw new ApiException(
            ("The server at %s redirects to %s. The redirect was not followed%s. If the agent is at"
                    + " the new address, specify that address with -http-addr.")
                .formatted(
                    url.shown(),
                    next.origin(),
                    anonymous ? "" : ", because the request carries credentials"));
      }
      return new URI(next.origin() + next.target().reveal());
    } catch (URISyntaxException e) {
      throw new IOException("it redirects to an invalid URL: " + e.getReason(), e);
    }
  }

  private HttpURLConnection send(String method, URI uri, @Nullable InputStream body, long length)
      throws IOException {
    URL to = uri.toURL();
    int timeout = Math.toIntExact(connectTimeout.toMillis());
    long bodyBytes = body == null ? -1 : length;
    // With TLS, the socket factory tries the addresses.
    HttpURLConnection http =
        to.getProtocol().equals("https")
            ? connect(method, to, bodyBytes, Proxy.NO_PROXY, timeout)
            : HostConnections.connect(
                to.getHost(),
                to.getPort() < 0 ? to.getDefaultPort() : to.getPort(),
                timeout,
                (address, millis) ->
                    connect(
                        method,
                        to,
                        bodyBytes,
                        HostConnections.httpRoute(to.getHost(), address),
                        millis));
    if (body != null) {
      try (OutputStream out = http.getOutputStream()) {
        body.transferTo(out);
      }
    }
    // Only this getter reports a failed connection.
    var _ = http.getResponseCode();
    return http;
  }

  /**
   * Connects, and sends nothing yet.
   *
   * @param bodyBytes negative for no body
   */
  private HttpURLConnection connect(
      String method, URL to, long bodyBytes, Proxy route, int timeoutMillis) throws IOException {
    HttpURLConnection http = (HttpURLConnection) to.openConnection(route);
    if (tls != null && http instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(tls);
    }
    http.setRequestMethod(method);
    // The JDK would take the token to any server.
    http.setInstanceFollowRedirects(false);
    http.setConnectTimeout(timeoutMillis);
    http.setReadTimeout(Math.toIntExact(readTimeout.toMillis()));
    http.setUseCaches(false);
    headers(method).forEach(http::setRequestProperty);
    if (bodyBytes >= 0) {
      http.setDoOutput(true);
      http.setFixedLengthStreamingMode(bodyBytes);
    }
    http.connect();
    return http;
  }

  Map<String, String> headers(String method) {
    Map<String, String> headers = new HashMap<>();
    headers.put("User-Agent", HttpLookups.COMMAND);
    if (!url.user().isEmpty()) {
      byte[] plain = url.user().getBytes(StandardCharsets.UTF_8);
      headers.put("Authorization", "Basic " + Base64.getEncoder().encodeToString(plain));
    }
    if (!token.isEmpty()) {
      headers.put("X-Consul-Token", token.reveal());
    }
    if (method.equals("POST")) {
      headers.put("Content-Type", "application/json");
    }
    return headers;
  }
}
