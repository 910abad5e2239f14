package io.discovery.checks;

import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.HostAndPort;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends an {@link HttpRequest} and follows its redirects. Every request opens a new connection: on
 * an old one a check would not notice that clients can no longer connect.
 */
final class HttpSender {
  /** The limit of Go's client. */
  private static final int MAX_REDIRECTS = 10;

  /** Connections to one address at the same time; the schedule of checks limits them further. */
  private static final int CONNECTIONS = 64;

  /** Headers that describe the request. Any other one may be a credential, such as X-Api-Key. */
  private static final Set<String> FOR_ANY_SERVER =
      Set.of("accept", "accept-encoding", "accept-language", "content-type", "user-agent");

  /** Headers that do not even follow a redirect from http to https on the same host, as in curl. */
  private static final Set<String> FIRST_ORIGIN_ONLY = Set.of("authorization", "cookie", "host");

  private final Vertx vertx;
  private final Dialer dialer;
  private @Nullable HttpClient client;

  HttpSender(Vertx vertx, Dialer dialer) {
    this.vertx = vertx;
    this.dialer = dialer;
  }

  /**
   * @param evaluate turns the end of the request into the result of the probe
   */
  void send(HttpRequest request, NetworkProbe probe, Function<HttpResult, CheckResult> evaluate) {
    send(new Hop(request, evaluate, request.method(), request.url(), request.body(), 0), probe);
  }

  /** One request of a chain of redirects. */
  private record Hop(
      HttpRequest first,
      Function<HttpResult, CheckResult> evaluate,
      String method,
      HttpUrl url,
      Secret body,
      int number) {
    CheckResult failed(String why) {
      return evaluate.apply(new HttpResult.Failed(method, url, why, Secret.EMPTY));
    }

    CheckResult failed(String why, Throwable cause) {
      Secret detail = Secret.of(String.valueOf(cause.getMessage()));
      return evaluate.apply(new HttpResult.Failed(method, url, why, detail));
    }

    CheckResult timeoutResult() {
      return failed("context deadline exceeded (Client.Timeout exceeded while awaiting headers)");
    }

    /** The user's headers that this server receives, {@code Host} included. */
    Map<String, List<String>> header() {
      Map<String, List<String>> header = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      header.putAll(first.header().reveal());
      header.keySet().removeIf(name -> !receives(name.toLowerCase(Locale.ROOT)));
      return header;
    }

    private boolean receives(String header) {
      HttpUrl origin = first.url();
      boolean upgraded = !origin.tls() && url.tls() && url.host().equalsIgnoreCase(origin.host());
      return url.isSameOrigin(origin)
          || FOR_ANY_SERVER.contains(header)
          || (upgraded && !FIRST_ORIGIN_ONLY.contains(header));
    }
  }

  private void send(Hop hop, NetworkProbe probe) {
    HttpUrl url = hop.url();
    RequestOptions options;
    try {
      options = options(hop);
    } catch (IllegalArgumentException e) {
      // Vert.x would log the exception, which quotes the value.
      probe.end(hop.failed("a header has a character that HTTP does not allow"));
      return;
    }
    dialer
        .dial(
            probe,
            url.host(),
            url.port(),
            late -> hop.failed(String.valueOf(late.getMessage())),
            (address, timeout) ->
                client()
                    .request(
                        new RequestOptions(options).setServer(address).setConnectTimeout(timeout)))
        .onSuccess(request -> send(hop, request, probe))
        .onFailure(e -> probe.end(hop.failed(String.valueOf(e.getMessage()))));
  }

  private static RequestOptions options(Hop hop) {
    HttpUrl url = hop.url();
    RequestOptions options =
        new RequestOptions()
            .setMethod(HttpMethod.valueOf(hop.method()))
            .setHost(url.host())
            .setPort(url.port())
            .setSsl(url.tls())
            .setURI(url.target().reveal());
    hop.first().defaults().forEach(options::putHeader);
    if (url.tls()) {
      options
          .setHost(Certificates.name(hop.first().tls(), url.host()))
          .setSslOptions(Certificates.options(hop.first().tls()));
    }
    if (!url.user().isEmpty()) {
      options.putHeader("Authorization", url.authorization().reveal());
    }
    hop.header()
        .forEach(
            (name, values) -> {
              if (!name.equalsIgnoreCase("Host")) {
                options.putHeader(name, List.<CharSequence>copyOf(values));
              }
            });
    return options.putHeader(CheckRunners.CHECK_HEADER, "1");
  }

  private void send(Hop hop, HttpClientRequest request, NetworkProbe probe) {
    probe.onTimeout(hop::timeoutResult);
    probe.releaseAtEnd(() -> close(request));
    request.authority(authority(hop));
    Future<HttpClientResponse> answer =
        hop.body().isEmpty() ? request.send() : request.send(Buffer.buffer(hop.body().reveal()));
    answer
        .onSuccess(response -> receive(hop, response, probe))
        .onFailure(
            e -> probe.end(hop.failed("the connection ended without a valid HTTP answer", e)));
  }

  /** The value of the {@code Host} header: that of the user, or that of the URL. */
  private static HostAndPort authority(Hop hop) {
    List<String> own = hop.header().getOrDefault("Host", List.of());
    HostAndPort given = own.isEmpty() ? null : HostAndPort.parseAuthority(own.getFirst(), -1);
    return given == null ? HostAndPort.create(hop.url().authorityHost(), hop.url().port()) : given;
  }

  /** Closes the connection; the rest of the body is not needed. */
  private static void close(HttpClientRequest request) {
    var _ = request.connection().close();
  }

  private void receive(Hop hop, HttpClientResponse response, NetworkProbe probe) {
    String location = response.getHeader("Location");
    if (location != null && follows(hop.first().redirects(), response.statusCode())) {
      redirect(hop, response.statusCode(), location, response.request(), probe);
      return;
    }
    Buffer body = Buffer.buffer();
    // Whatever happens to the body, the status is known.
    probe.onTimeout(() -> answered(hop, response, body, false));
    response.exceptionHandler(_ -> probe.end(answered(hop, response, body, false)));
    response.endHandler(_ -> probe.end(answered(hop, response, body, true)));
    response.handler(
        part -> {
          body.appendBuffer(part);
          if (body.length() >= hop.first().maxBodyBytes()) {
            probe.end(answered(hop, response, body, false));
          }
        });
  }

  private static CheckResult answered(
      Hop hop, HttpClientResponse response, Buffer body, boolean isWhole) {
    return hop.evaluate()
        .apply(
            new HttpResult.Answered(
                hop.method(),
                hop.url(),
                response.statusCode(),
                Secret.of(response.statusMessage()),
                Secret.of(Objects.requireNonNullElse(response.getHeader("Retry-After"), "")),
                Secret.of(body.toString(StandardCharsets.UTF_8)),
                isWhole,
                response.request().connection().sslSession()));
  }

  private static boolean follows(HttpRequest.Redirects redirects, int status) {
    return switch (status) {
      case 301, 302, 303 -> redirects == HttpRequest.Redirects.ALL;
      case 307, 308 -> redirects != HttpRequest.Redirects.NONE;
      default -> false;
    };
  }

  private void redirect(
      Hop hop, int status, String location, HttpClientRequest old, NetworkProbe probe) {
    probe.releaseAtEnd(() -> {});
    close(old);
    if (hop.number() >= MAX_REDIRECTS) {
      probe.end(hop.failed("stopped after " + MAX_REDIRECTS + " redirects"));
      return;
    }
    HttpUrl next;
    try {
      next = hop.url().resolve(escaped(location));
    } catch (URISyntaxException e) {
      probe.end(hop.failed("redirected to an invalid URL: " + e.getReason()));
      return;
    }
    HttpRequest first = hop.first();
    if (first.redirects() == HttpRequest.Redirects.WITH_BODY && hop.url().tls() && !next.tls()) {
      probe.end(hop.failed("redirected from https to http, which would send the body unencrypted"));
      return;
    }
    boolean same = status == 307 || status == 308 || hop.method().equals("HEAD");
    String method = same ? hop.method() : "GET";
    Secret body = same ? hop.body() : Secret.EMPTY;
    send(new Hop(first, hop.evaluate(), method, next, body, hop.number() + 1), probe);
  }

  /** Header values have one character for each byte; bytes beyond ASCII are escaped. */
  private static String escaped(String location) {
    StringBuilder escaped = new StringBuilder(location.length());
    for (int i = 0; i < location.length(); i++) {
      char c = location.charAt(i);
      escaped.append(c < 0x80 ? String.valueOf(c) : "%" + HexFormat.of().toHexDigits((byte) c));
    }
    return escaped.toString();
  }

  private synchronized HttpClient client() {
    HttpClient made = client;
    if (made == null) {
      made =
          vertx
              .httpClientBuilder()
              .with(
                  new HttpClientOptions()
                      .setKeepAlive(false)
                      .setSslEngineOptions(Certificates.ENGINE))
              .with(new PoolOptions().setHttp1MaxSize(CONNECTIONS))
              // The result reports the error. Vert.x would log it as well, without naming the
              // request.
              .withConnectHandler(connection -> connection.exceptionHandler(_ -> {}))
              .build();
      client = made;
    }
    return made;
  }

  synchronized void close() {
    if (client != null) {
      var _ = client.close();
    }
  }
}
