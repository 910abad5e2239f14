package io.discovery.migration;

import io.discovery.document.DocumentException;
import io.discovery.document.JsonDocument;
import io.discovery.document.LogText;
import io.discovery.document.Value;
import io.discovery.document.url.HttpUrl;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Reads from the HTTP API of one Consul agent, and never writes. Blocks; any thread. */
public final class ConsulClient {
  /** Only discovery's agents have this route, and it needs no permission. */
  public static final String ONLY_DISCOVERY = "/v1/agent/caller";

  private static final String UNLIKELY_NAME = "~discovery-import";

  private static final int CONNECT_TIMEOUT_MS = 2_000;
  private static final int PIECE_BYTES = 16 << 10;
  private static final int SHOWN_CHARACTERS = 200;

  /**
   * Bounds of one request.
   *
   * @param time for the whole answer
   * @param bytes of the answer; parsed, it takes about ten times as much memory
   */
  public record Limits(Duration time, int bytes) {}

  /**
   * An answer.
   *
   * @param index its {@code X-Consul-Index}; empty if there is none
   * @param filtered whether Consul says that it hides entries from the token; 1.8 never does
   */
  public record Answer(Value json, String index, boolean filtered) {}

  private record Raw(int status, byte[] body, String index, boolean filtered) {}

  private final String base;
  private final String token;
  private final @Nullable SSLSocketFactory tls;
  private final String datacenter;
  private final Limits limits;

  /**
   * @param token empty for none
   * @param tls for an address with https
   * @param datacenter empty for that of the agent
   */
  public ConsulClient(
      HttpUrl url, String token, @Nullable SSLSocketFactory tls, String datacenter, Limits limits) {
    this.base = url.origin() + url.target().reveal().replaceFirst("/+$", "");
    this.token = token;
    this.tls = tls;
    this.datacenter = datacenter;
    this.limits = limits;
  }

  /** Parses {@code host:port}, with or without {@code http://} or {@code https://}. */
  public static HttpUrl url(String address) throws URISyntaxException {
    HttpUrl url = HttpUrl.of(address.contains("://") ? address : "http://" + address);
    if (!url.user().isEmpty() || url.target().reveal().contains("?")) {
      throw new URISyntaxException("", "it contains a user name or a query string");
    }
    return url;
  }

  /** Percent-encodes one path segment or query value. */
  public static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** The address, {@code http://host:port}. */
  public String address() {
    return base;
  }

  /** Fails if the agent is discovery's, which takes Consul's port during the move. */
  public void requireConsul() throws ConsulFailure {
    if (send(ONLY_DISCOVERY, null).status() == 200) {
      throw new ConsulFailure(
          "the agent at " + base + " is discovery's; name an address at which Consul still runs");
    }
  }

  /** Reads a path; any status other than 200 is a failure. */
  public Answer get(String path) throws ConsulFailure {
    return ask(path, null);
  }

  /**
   * Whether the token may read an entry for which no rule has a name or prefix of its own. Asks as
   * Consul's web page does; a Consul without that route fails with the status 404.
   *
   * @param resource as in a rule: {@code key}, {@code node}, {@code service} or {@code query}
   */
  public boolean mayReadAny(String resource) throws ConsulFailure {
    String question =
        "[{\"Resource\": \"%s\", \"Segment\": \"%s\", \"Access\": \"read\"}]"
            .formatted(resource, UNLIKELY_NAME);
    Answer answer = ask("/v1/internal/acl/authorize", question.getBytes(StandardCharsets.UTF_8));
    return ConsulEntries.items(answer.json()).stream()
        .anyMatch(each -> ConsulEntries.member(each, "Allow") instanceof Value.Bool b && b.value());
  }

  private Answer ask(String path, byte @Nullable [] question) throws ConsulFailure {
    String scope = datacenter.isEmpty() ? "" : (path.contains("?") ? "&" : "?") + "dc=";
    Raw raw = send(path + scope + encode(datacenter), question);
    String what = "Consul at %s answers %s with ".formatted(base, path.replaceFirst("\\?.*", ""));
    if (raw.status() != 200) {
      String text = new String(raw.body(), StandardCharsets.UTF_8).strip();
      String shown = LogText.value(text.substring(0, Math.min(text.length(), SHOWN_CHARACTERS)));
      String remedy = raw.status() == 403 ? "; give a token that may read this" : "";
      throw new ConsulFailure(raw.status(), what + "status " + raw.status() + " " + shown + remedy);
    }
    try {
      return new Answer(
          JsonDocument.read("response", raw.body(), limits.bytes()), raw.index(), raw.filtered());
    } catch (DocumentException e) {
      throw new ConsulFailure(what + "something other than JSON; check the address");
    }
  }

  /** With a question, the method is POST. */
  private Raw send(String path, byte @Nullable [] question) throws ConsulFailure {
    if (token.chars().anyMatch(Character::isISOControl)) {
      // The JDK would refuse the header with a message that contains the secret.
      throw new ConsulFailure("Consul's token contains a line break; give only the SecretID");
    }
    long end = System.nanoTime() + limits.time().toNanos();
    try {
      HttpURLConnection connection =
          (HttpURLConnection) URI.create(base + path).toURL().openConnection(Proxy.NO_PROXY);
      if (tls != null && connection instanceof HttpsURLConnection secure) {
        secure.setSSLSocketFactory(tls);
      }
      // A redirect would take the token to another host.
      connection.setInstanceFollowRedirects(false);
      connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
      connection.setReadTimeout(Math.toIntExact(limits.time().toMillis()));
      connection.setUseCaches(false);
      if (!token.isEmpty()) {
        connection.setRequestProperty("X-Consul-Token", token);
      }
      if (question != null) {
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", "application/json");
        try (OutputStream out = connection.getOutputStream()) {
          out.write(question);
        }
      }
      int status = connection.getResponseCode();
      String index = connection.getHeaderField("X-Consul-Index");
      boolean filtered =
          "true".equals(connection.getHeaderField("X-Consul-Results-Filtered-By-ACLs"));
      try (InputStream in =
          status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
        return new Raw(
            status, in == null ? new byte[0] : read(in, end), index == null ? "" : index, filtered);
      }
    } catch (SSLException e) {
      throw new ConsulFailure(
          "no TLS connection to Consul at %s: %s; check the authority, the server name and the"
                  .formatted(base, e.getMessage())
              + " client certificate");
    } catch (IOException | IllegalArgumentException e) {
      String why = e instanceof UnknownHostException ? "unknown host name" : e.getMessage();
      throw new ConsulFailure("Consul at %s does not answer: %s".formatted(base, why));
    }
  }

  private byte[] read(InputStream in, long end) throws IOException, ConsulFailure {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    byte[] piece = new byte[PIECE_BYTES];
    for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
      body.write(piece, 0, length);
      if (body.size() > limits.bytes()) {
        throw new ConsulFailure(
            "an answer of Consul at %s has more than %d MiB".formatted(base, limits.bytes() >> 20));
      }
      if (System.nanoTime() - end > 0) {
        throw new IOException("the answer takes longer than " + limits.time().toSeconds() + "s");
      }
    }
    return body.toByteArray();
  }
}
