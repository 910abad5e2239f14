package io.discovery.command;

import io.discovery.document.secret.Secret;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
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
 * @param redirects whether a GET request follows them
 */
public record Connection(
    AgentUrl url,
    Secret token,
    @Nullable SSLSocketFactory tls,
    Duration connectTimeout,
    Duration readTimeout,
    boolean redirects) {

  /** A response whose body has not been read yet. The caller closes the body. */
  public record Incoming(int status, Function<String, @Nullable String> headers, InputStream body) {
    /** The response with the body that the caller has read. */
    public Response with(byte[] content) {
      String index = headers.apply(Response.INDEX);
      boolean filtered = "true".equals(headers.apply("X-Consul-Results-Filtered-By-ACLs"));
      return new Response(
          status, content, index == null ? 0 : Long.parseUnsignedLong(index), filtered);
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
    HttpURLConnection http =
        (HttpURLConnection) URI.create(url.base() + target).toURL().openConnection(Proxy.NO_PROXY);
    if (tls != null && http instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(tls);
    }
    http.setRequestMethod(method);
    // A redirected write would change another key than the one that was named.
    http.setInstanceFollowRedirects(redirects && method.equals("GET"));
    http.setConnectTimeout(Math.toIntExact(connectTimeout.toMillis()));
    http.setReadTimeout(Math.toIntExact(readTimeout.toMillis()));
    http.setUseCaches(false);
    headers(method).forEach(http::setRequestProperty);
    if (body != null) {
      http.setDoOutput(true);
      http.setFixedLengthStreamingMode(length);
      try (OutputStream out = http.getOutputStream()) {
        body.transferTo(out);
      }
    }
    int status = http.getResponseCode();
    InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream();
    return new Incoming(
        status, http::getHeaderField, in == null ? InputStream.nullInputStream() : in);
  }

  Map<String, String> headers(String method) {
    Map<String, String> headers = new HashMap<>();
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
