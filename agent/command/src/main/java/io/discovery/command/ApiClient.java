package io.discovery.command;

import io.discovery.api.http.PercentEncoding;
import io.discovery.api.json.Json;
import io.discovery.api.model.AgentJson.SelfJson;
import io.discovery.document.secret.Secret;
import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Client of one agent for the verbs. Every failure is an {@link ApiException} with a message for
 * the user. Any status other than 200 is a failure, except in {@link #send}.
 */
public final class ApiClient {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** Longer than any response takes, except that of a blocking query. */
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

  /** Maximum size of a response that is read whole: half the heap of a verb. */
  private static final int MAX_RESPONSE_BYTES = 1 << 30;

  /** Message of the JDK's exception when the server does not use TLS. */
  private static final String NO_TLS = "unrecognized SSL message";

  private static final int BUFFER_BYTES = 64 << 10;

  private AgentUrl url;
  private final String token;
  private final String common;
  private final @Nullable SSLSocketFactory tls;
  private final Duration readTimeout;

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
      @Nullable SSLSocketFactory tls) {
    this.url = AgentUrl.of(address, tls != null);
    this.token = token;
    this.common =
        (datacenter.isEmpty() ? "" : "&dc=" + PercentEncoding.encode(datacenter))
            + (stale ? "&stale=" : "");
    this.tls = tls;
    this.readTimeout = READ_TIMEOUT;
  }

  private ApiClient(ApiClient same, String token, Duration readTimeout) {
    this.url = same.url;
    this.token = token;
    this.common = same.common;
    this.tls = same.tls;
    this.readTimeout = readTimeout;
  }

  /** Returns a client with another read timeout; zero waits without limit. */
  public ApiClient withReadTimeout(Duration readTimeout) {
    return new ApiClient(this, token, readTimeout);
  }

  /** Returns a client with another token. */
  public ApiClient withToken(String another) {
    return new ApiClient(this, another, readTimeout);
  }

  /** Returns a client of another address, which is written as for {@code -http-addr}. */
  public ApiClient withAddress(String address) {
    ApiClient other = new ApiClient(this, token, readTimeout);
    other.url = AgentUrl.of(address, tls != null);
    return other;
  }

  /** Address of the agent, {@code http://host:port}, for messages. */
  public String address() {
    return url.shown();
  }

  /** The same for {@code -http-addr}, even if it may contain a part of a password. */
  public String base() {
    return url.base();
  }

  /** Whether the requests name a datacenter. */
  public boolean namesDatacenter() {
    return common.startsWith("&dc=");
  }

  /** Sends all further requests to another address, {@code host:port}. */
  public void moveTo(String address) {
    url =
        new AgentUrl(
            (AgentUrl.isSecure(url.base()) ? "https://" : "http://") + address, url.user());
  }

  public Response get(String path) {
    return send("GET", path).ok();
  }

  /** What the agent says about itself. */
  public SelfJson self() {
    return get("/v1/agent/self").as(SelfJson.class);
  }

  public Response delete(String path) {
    return send("DELETE", path).ok();
  }

  public Response put(String path) {
    return send("PUT", path).ok();
  }

  public Response put(String path, String body) {
    return put(path, body.getBytes(StandardCharsets.UTF_8));
  }

  public Response put(String path, byte[] body) {
    return send("PUT", path, body).ok();
  }

  /** Sends a request without content and returns the response, whatever its status. */
  public Response send(String method, String path) {
    return send(method, path, method.equals("PUT") ? new byte[0] : null);
  }

  /** Sends any request and returns the response, whatever its status. */
  public Response send(String method, String path, byte @Nullable [] body) {
    try {
      return read(connection().open(method, target(path), body));
    } catch (IOException | IllegalArgumentException e) {
      throw unreachable(e);
    }
  }

  /**
   * Sends a PUT request with a streamed body.
   *
   * @param sent runs when the body is sent, before the wait for the response
   */
  public void upload(String path, InputStream body, long length, Runnable sent) {
    InputStream end =
        new InputStream() {
          @Override
          public int read() {
            sent.run();
            return -1;
          }

          @Override
          public int read(byte[] to, int offset, int count) {
            return read();
          }
        };
    try {
      read(connection().open("PUT", target(path), new SequenceInputStream(body, end), length)).ok();
    } catch (IOException | IllegalArgumentException e) {
      throw unreachable(e);
    }
  }

  /**
   * Writes the response to a GET request to a stream as it arrives.
   *
   * @return the index of the response
   * @throws UncheckedIOException when {@code to} cannot be written
   */
  public long download(String path, OutputStream to, Progress progress) {
    try {
      Connection.Incoming response = stream(path);
      try (InputStream in = response.body()) {
        copy(progress.counting("Receiving", 0, in), to);
      }
      return response.with(new byte[0]).index();
    } catch (IOException | IllegalArgumentException e) {
      throw unreachable(e);
    }
  }

  /** Reads the body of a response as it arrives. */
  public interface BodyReader {
    void read(InputStream body) throws IOException;
  }

  /** Passes the body of the response to a GET request to the reader; returns false for 404. */
  public boolean getIfFound(String path, BodyReader reader) {
    return get(path, 404, reader);
  }

  /** Passes on each element of a list as it arrives, and keeps none. */
  public <T> void forEach(String path, Class<T> element, Consumer<T> each) {
    var _ = get(path, 200, body -> readEach(body, element, each));
  }

  /** Like {@link #forEach}; returns false for the status 404. */
  public <T> boolean forEachIfFound(String path, Class<T> element, Consumer<T> each) {
    return getIfFound(path, body -> readEach(body, element, each));
  }

  private static <T> void readEach(InputStream body, Class<T> element, Consumer<T> each)
      throws IOException {
    try {
      Json.readEach(body, element, each);
    } catch (IllegalArgumentException e) {
      throw new ApiException("The agent's response is not JSON: " + e.getMessage());
    }
  }

  private boolean get(String path, int accepted, BodyReader reader) {
    Connection.Incoming response;
    try {
      response = connection().open("GET", target(path), null);
      if (response.status() != 200) {
        read(response).okOr(accepted);
        return false;
      }
    } catch (IOException | IllegalArgumentException e) {
      throw unreachable(e);
    }
    try (InputStream in = response.body()) {
      reader.read(withoutReadAhead(in));
      return true;
    } catch (IOException e) {
      throw new ApiException(
          "The response of the agent at %s was cut off (%s). The output is incomplete; run the command again."
              .formatted(address(), e.getMessage()));
    }
  }

  /** Asked what is available, the JDK's chunked stream moves all that has arrived into memory. */
  private static InputStream withoutReadAhead(InputStream body) {
    return new FilterInputStream(body) {
      @Override
      public int available() {
        return 0;
      }
    };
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
    // The agent may send nothing for hours.
    try (InputStream in = withReadTimeout(Duration.ZERO).stream(path).body();
        BufferedReader lines =
            new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
      String next = lines.readLine();
      while (next != null && line.test(next)) {
        next = lines.readLine();
      }
    } catch (IOException | IllegalArgumentException e) {
      throw unreachable(e);
    }
  }

  private Connection.Incoming stream(String path) throws IOException {
    Connection.Incoming response = connection().open("GET", target(path), null);
    if (response.status() != 200) {
      throw new ApiException(read(response).refusal());
    }
    return response;
  }

  private Connection connection() {
    return new Connection(
        url, Secret.of(token), tls, CONNECT_TIMEOUT, readTimeout, /* redirects= */ true);
  }

  private String target(String path) {
    return common.isEmpty() || path.contains("?")
        ? path + common
        : path + "?" + common.substring(1);
  }

  private static Response read(Connection.Incoming response) throws IOException {
    try (InputStream in = response.body()) {
      byte[] body = in.readNBytes(MAX_RESPONSE_BYTES);
      if (body.length == MAX_RESPONSE_BYTES) {
        throw new ApiException(
            "The agent's response is larger than 1 GiB, which this command cannot read; request"
                + " less data at once.");
      }
      return response.with(body);
    }
  }

  private ApiException unreachable(Exception e) {
    String why = String.valueOf(e.getMessage());
    if (e instanceof SSLException && why.contains(NO_TLS)) {
      return new ApiException(
          "The server at %s does not use TLS; use http:// and unset DISCOVERY_HTTP_SSL"
                  .formatted(address())
              + " and CONSUL_HTTP_SSL.");
    }
    if (e instanceof SSLException) {
      return new ApiException.Unavailable(
          "The TLS connection to the agent at %s failed (%s). ".formatted(address(), why)
              + "Check -ca-file (the CA that signed the agent's certificate),"
              + " -tls-server-name (the name in that certificate), and -client-cert and"
              + " -client-key (this client's certificate).");
    }
    return new ApiException.Unavailable(
        "The agent at "
            + address()
            + " does not answer: "
            + (e instanceof UnknownHostException ? "unknown host name" : why)
            + ". Check that the agent is running, or specify another address with -http-addr"
            + " (https:// for TLS).");
  }
}
