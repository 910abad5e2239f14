package io.discovery.migration.consul;

import io.discovery.api.http.PercentEncoding;
import io.discovery.command.AgentUrl;
import io.discovery.command.ApiException;
import io.discovery.command.Connection;
import io.discovery.command.Response;
import io.discovery.document.LogText;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Reads from the HTTP API of one Consul agent, and never writes. Blocks; any thread. */
public final class ConsulClient {
  /** Only discovery's agents have this route, and it needs no permission. */
  public static final String ONLY_DISCOVERY = "/v1/agent/caller";

  private static final String UNLIKELY_NAME = "~discovery-import";

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
  private static final int PIECE_BYTES = 16 << 10;
  private static final int SHOWN_CHARACTERS = 200;

  /**
   * Bounds of one request.
   *
   * @param time for the whole answer
   * @param bytes of the answer
   */
  public record Limits(Duration time, int bytes) {}

  private record Permission(boolean allow) {}

  private final Connection connection;
  private final String datacenter;
  private final Limits limits;

  /**
   * @param token empty for none
   * @param tls for an address with https
   * @param datacenter empty for that of the agent
   */
  public ConsulClient(
      HttpUrl url, String token, @Nullable SSLSocketFactory tls, String datacenter, Limits limits) {
    AgentUrl base = AgentUrl.of(url.written().reveal(), url.tls());
    // A redirect would take the token to another host.
    this.connection =
        new Connection(
            base, Secret.of(token), tls, CONNECT_TIMEOUT, limits.time(), /* redirects= */ false);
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

  /** The address, {@code http://host:port}. */
  public String address() {
    return connection.url().shown();
  }

  /** Fails if the agent is discovery's, which takes Consul's port during the move. */
  public void requireConsul() throws ConsulFailure {
    if (send(ONLY_DISCOVERY, null).status() == 200) {
      throw new ConsulFailure(
          "the agent at "
              + address()
              + " is a discovery agent, not Consul; specify the address of a Consul agent");
    }
  }

  /**
   * Reads a path; any status other than 200 is a failure, and so is JSON that the reader refuses.
   */
  public <T> T get(String path, Function<Response, T> reader) throws ConsulFailure {
    return ask(path, null, reader);
  }

  /** Like {@link #get}, for a list. */
  public <T> List<T> list(String path, Class<T> element) throws ConsulFailure {
    return get(path, response -> response.list(element));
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
    return ask(
        "/v1/internal/acl/authorize",
        question.getBytes(StandardCharsets.UTF_8),
        response -> response.list(Permission.class).stream().anyMatch(Permission::allow));
  }

  private <T> T ask(String path, byte @Nullable [] question, Function<Response, T> reader)
      throws ConsulFailure {
    String scope = datacenter.isEmpty() ? "" : (path.contains("?") ? "&" : "?") + "dc=";
    Response raw = send(path + scope + PercentEncoding.encode(datacenter), question);
    String what =
        "Consul at %s answers %s with ".formatted(address(), path.replaceFirst("\\?.*", ""));
    if (raw.status() != 200) {
      String text = raw.text().strip();
      String shown = LogText.value(text.substring(0, Math.min(text.length(), SHOWN_CHARACTERS)));
      String remedy = raw.status() == 403 ? "; give a token that may read this path" : "";
      throw new ConsulFailure(raw.status(), what + "status " + raw.status() + " " + shown + remedy);
    }
    try {
      return reader.apply(raw);
    } catch (ApiException e) {
      throw new ConsulFailure(what + "something other than JSON; check the address");
    }
  }

  /** With a question, the method is POST. */
  private Response send(String path, byte @Nullable [] question) throws ConsulFailure {
    if (connection.token().reveal().chars().anyMatch(Character::isISOControl)) {
      // The JDK would refuse the header with a message that contains the secret.
      throw new ConsulFailure("Consul's token contains a line break; give only the SecretID");
    }
    long end = System.nanoTime() + limits.time().toNanos();
    try {
      Connection.Incoming response =
          connection.open(question == null ? "GET" : "POST", path, question);
      try (InputStream in = response.body()) {
        return response.with(read(in, end));
      }
    } catch (SSLException e) {
      throw new ConsulFailure(
          ("no TLS connection to Consul at %s: %s; check the CA certificate, the server"
                  + " name and the client certificate")
              .formatted(address(), e.getMessage()));
    } catch (IOException | IllegalArgumentException e) {
      String why = e instanceof UnknownHostException ? "unknown host name" : e.getMessage();
      throw new ConsulFailure("Consul at %s does not answer: %s".formatted(address(), why));
    }
  }

  private byte[] read(InputStream in, long end) throws IOException, ConsulFailure {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    byte[] piece = new byte[PIECE_BYTES];
    for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
      body.write(piece, 0, length);
      if (body.size() > limits.bytes()) {
        throw new ConsulFailure(
            "a response from Consul at %s exceeds the limit of %d MiB"
                .formatted(address(), limits.bytes() >> 20));
      }
      if (System.nanoTime() - end > 0) {
        throw new IOException("the answer takes longer than " + limits.time().toSeconds() + "s");
      }
    }
    return body.toByteArray();
  }
}
