package io.discovery.command;

import io.discovery.document.DocumentException;
import io.discovery.document.JsonDocument;
import io.discovery.document.Value;
import io.discovery.tls.HttpsConnections;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.function.Predicate;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Client of one agent's HTTP API, for commands that send a few requests and end. It uses the JDK's
 * {@link HttpURLConnection}, which loads fastest, and never a proxy of the environment, because the
 * agent runs on this host or near it.
 */
public final class ApiClient {
  private static final int CONNECT_TIMEOUT_MS = 5_000;

  /** Longer than any response takes, except that of a blocking query. */
  private static final int READ_TIMEOUT_MS = 60_000;

  /** For uploads, which every server writes to its log before the response. */
  private static final int LONG_READ_TIMEOUT_MS = 600_000;

  /** Maximum size of a response: enough for every key of a large store. */
  private static final int MAX_RESPONSE_BYTES = 256 << 20;

  private static final String INDEX = "X-Consul-Index";

  /** Message of the JDK's exception when the server does not use TLS. */
  private static final String NO_TLS = "unrecognized SSL message";

  private static final int BUFFER_BYTES = 64 << 10;

  private String base;
  private final String user;
  private final String token;
  private final String common;
  private final @Nullable HttpsConnections tls;
  private final int readTimeoutMs;

  /**
   * @param address {@code host:port}, with or without {@code http://} or {@code https://}
   * @param token empty for no token
   * @param datacenter empty for the datacenter of the agent
   * @param tls for HTTPS; null for plain HTTP
   */
  public ApiClient(
      String address,
      String token,
      String datacenter,
      boolean stale,
      @Nullable HttpsConnections tls) {
    AgentUrl url = AgentUrl.of(address, tls != null);
    this.base = url.base();
    this.user = url.user();
    this.tls = tls;
    this.token = token;
    this.readTimeoutMs = READ_TIMEOUT_MS;
    this.common =
        (datacenter.isEmpty() ? "" : "&dc=" + encode(datacenter)) + (stale ? "&stale=" : "");
  }

  private ApiClient(ApiClient same, String token, Duration readTimeout) {
    this.base = same.base;
    this.user = same.user;
    this.token = token;
    this.common = same.common;
    this.tls = same.tls;
    this.readTimeoutMs = Math.toIntExact(readTimeout.toMillis());
  }

  /** Returns a client with another read timeout; zero waits without limit. */
  public ApiClient withReadTimeout(Duration readTimeout) {
    return new ApiClient(this, token, readTimeout);
  }

  /** Returns a client with another token. */
  public ApiClient withToken(String another) {
    return new ApiClient(this, another, Duration.ofMillis(readTimeoutMs));
  }

  /** Address of the agent, {@code http://host:port}. */
  public String address() {
    return base;
  }

  /** Sends all further requests to another address, {@code host:port}. */
  public void moveTo(String address) {
    base = (base.startsWith("https://") ? "https://" : "http://") + address;
  }

  /** A response of the agent. */
  public record Answer(int status, byte[] body) {
    public String text() {
      return new String(body, StandardCharsets.UTF_8);
    }
  }

  /** Percent-encodes one path segment or query value. */
  public static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Percent-encodes a key, except its slashes. */
  public static String encodePath(String text) {
    return encode(text).replace("%2F", "/");
  }

  /** Sends a GET request and returns the JSON of the response. */
  public Value json(String path) {
    Answer answer = send("GET", path, null);
    if (answer.status() != 200) {
      throw refused(answer);
    }
    return parse(answer);
  }

  /** Parses the JSON of a response. */
  public static Value parse(Answer answer) {
    try {
      return JsonDocument.read("response", answer.body(), MAX_RESPONSE_BYTES);
    } catch (DocumentException e) {
      throw new ApiException("The agent's response is not JSON: " + e.getMessage());
    }
  }

  /** Sends a PUT request with text; any status other than 200 is a failure. */
  public Answer put(String path, String body) {
    return put(path, body.getBytes(StandardCharsets.UTF_8));
  }

  /** Sends a PUT request; any status other than 200 is a failure. */
  public Answer put(String path, byte[] body) {
    Answer answer = send("PUT", path, body);
    if (answer.status() != 200) {
      throw refused(answer);
    }
    return answer;
  }

  public static ApiException refused(Answer answer) {
    if (answer.status() == 401 && answer.body().length == 0) {
      // The JDK discards the body of this status if the request had a streamed body.
      return new ApiException(
          "Unexpected response code: 401 (ACL support disabled, or a proxy needs a password); check"
              + " acl.enabled in the agent's configuration.");
    }
    return new ApiException(
        "Unexpected response code: " + answer.status() + " (" + answer.text().strip() + ")");
  }

  /** Sends any request and returns the response, whatever its status. */
  public Answer send(String method, String path, byte @Nullable [] body) {
    try {
      HttpURLConnection connection = open(method, path);
      if (body != null) {
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(body.length);
        try (OutputStream out = connection.getOutputStream()) {
          out.write(body);
        }
      }
      return answer(connection);
    } catch (IOException | IllegalArgumentException e) {
      throw unreachable(e);
    }
  }

  /** A response and its {@code X-Consul-Index}. */
  public record Indexed(Answer answer, long index) {}

  /** Sends a blocking query; {@link #withReadTimeout} sets how long it may take. */
  public Indexed await(String path) {
    try {
      HttpURLConnection connection = open("GET", path);
      Answer answer = answer(connection);
      String index = connection.getHeaderField(INDEX);
      return new Indexed(answer, index == null ? 0 : Long.parseUnsignedLong(index));
    } catch (IOException | IllegalArgumentException e) {
      throw unreachable(e);
    }
  }

  /**
   * Writes the response to a GET request to a stream as it arrives; any status other than 200 is a
   * failure.
   *
   * @return the {@code X-Consul-Index} of the response
   * @throws UncheckedIOException when {@code to} cannot be written
   */
  public String download(String path, OutputStream to) {
    try {
      HttpURLConnection connection = open("GET", path);
      if (connection.getResponseCode() != 200) {
        throw refused(answer(connection));
      }
      try (InputStream in = connection.getInputStream()) {
        copy(in, to);
      }
      String index = connection.getHeaderField(INDEX);
      return index == null ? "0" : index;
    } catch (IOException | IllegalArgumentException e) {
      throw unreachable(e);
    }
  }

  private static void copy(InputStream from, OutputStream to) throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    for (int length = from.read(buffer); length >= 0; length = from.read(buffer)) {
      try {
        to.write(buffer, 0, length);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /**
   * Passes on each line of a response as it arrives, until the agent ends the response.
   *
   * @param line returns whether to read on
   */
  public void follow(String path, Predicate<String> line) {
    try {
      HttpURLConnection connection = open("GET", path);
      // The agent may send nothing for hours.
      connection.setReadTimeout(0);
      if (connection.getResponseCode() != 200) {
        throw refused(answer(connection));
      }
      try (BufferedReader lines =
          new BufferedReader(
              new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))) {
        String next = lines.readLine();
        while (next != null && line.test(next)) {
          next = lines.readLine();
        }
      }
    } catch (IOException | IllegalArgumentException e) {
      throw unreachable(e);
    }
  }

  /** Sends a PUT request with a streamed body; any status other than 200 is a failure. */
  public void upload(String path, InputStream body, long length) {
    try {
      HttpURLConnection connection = open("PUT", path);
      connection.setReadTimeout(LONG_READ_TIMEOUT_MS);
      connection.setDoOutput(true);
      connection.setFixedLengthStreamingMode(length);
      try (OutputStream out = connection.getOutputStream()) {
        body.transferTo(out);
      }
      Answer answer = answer(connection);
      if (answer.status() != 200) {
        throw refused(answer);
      }
    } catch (IOException | IllegalArgumentException e) {
      throw unreachable(e);
    }
  }

  private HttpURLConnection open(String method, String path) throws IOException {
    String query = common.isEmpty() ? "" : (path.contains("?") ? "" : "?") + common;
    String target = path + query.replace("?&", "?");
    HttpURLConnection connection =
        base.startsWith(AgentUrl.UNIX)
            ? new UnixConnection(Path.of(base.substring(AgentUrl.UNIX.length())), target)
            : (HttpURLConnection) URI.create(base + target).toURL().openConnection(Proxy.NO_PROXY);
    if (tls != null && connection instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(tls);
    }
    connection.setRequestMethod(method);
    // A redirected write would change another key than the one that was named.
    connection.setInstanceFollowRedirects(method.equals("GET"));
    connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
    connection.setReadTimeout(readTimeoutMs);
    connection.setUseCaches(false);
    if (!user.isEmpty()) {
      byte[] plain = user.getBytes(StandardCharsets.UTF_8);
      connection.setRequestProperty(
          "Authorization", "Basic " + Base64.getEncoder().encodeToString(plain));
    }
    if (!token.isEmpty()) {
      connection.setRequestProperty("X-Consul-Token", token);
    }
    return connection;
  }

  private static Answer answer(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    try (InputStream in =
        status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      byte[] answer = in == null ? new byte[0] : in.readNBytes(MAX_RESPONSE_BYTES);
      return new Answer(status, answer);
    }
  }

  private ApiException unreachable(Exception e) {
    String why = String.valueOf(e.getMessage());
    if (e instanceof SSLException && why.contains(NO_TLS)) {
      return new ApiException(
          "The server at %s does not use TLS; use http:// and unset DISCOVERY_HTTP_SSL"
                  .formatted(base)
              + " and CONSUL_HTTP_SSL.");
    }
    if (e instanceof SSLException) {
      return new ApiException(
          "No TLS connection to the agent at %s: %s. ".formatted(base, why)
              + "-ca-file names the authority that has signed the agent's certificate,"
              + " -tls-server-name the name in that certificate, -client-cert and -client-key the"
              + " certificate of this client.");
    }
    return new ApiException(
        "The agent at "
            + base
            + " does not answer: "
            + (e instanceof UnknownHostException ? "unknown host name" : why)
            + ". Check that it runs, or name another address with -http-addr (https:// for TLS).");
  }
}
