package io.discovery.checks;

import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.os.HostPort;
import io.discovery.os.OutgoingProxy;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends an {@link HttpRequest} and follows its redirects. Every request opens a new connection: on
 * an old one a check would not notice that clients can no longer connect. Used once, on the context
 * of its probe.
 */
final class HttpSender {
  /** The limit of Go's client. */
  private static final int MAX_REDIRECTS = 10;

  /** Headers that describe the request. Any other one may be a credential, such as X-Api-Key. */
  private static final Set<String> FOR_ANY_SERVER =
      Set.of("accept", "accept-encoding", "accept-language", "content-type", "user-agent");

  /** Headers that do not even follow a redirect from http to https on the same host, as in curl. */
  private static final Set<String> FIRST_ORIGIN_ONLY = Set.of("authorization", "cookie", "host");

  private final Dialer dialer;
  private final HttpRequest first;
  private final OutgoingProxy proxies;
  private final NetworkProbe<HttpResult> probe;

  // The current request of the chain of redirects.
  private String method;
  private HttpUrl url;
  private @Nullable HttpUrl proxy;
  private Secret body;
  private int redirects;
  private String firstAddress = "";
  private String elsewhere = "";

  HttpSender(
      Dialer dialer, HttpRequest request, OutgoingProxy proxies, NetworkProbe<HttpResult> probe) {
    this.dialer = dialer;
    this.first = request;
    this.proxies = proxies;
    this.probe = probe;
    method = request.method();
    url = request.url();
    body = request.body();
  }

  void send() {
    RequestOptions options;
    try {
      proxy = proxies.to(url.tls(), url.host());
      options = options();
    } catch (IOException e) {
      probe.end(new HttpResult.Failed(method, url, String.valueOf(e.getMessage()), Secret.EMPTY));
      return;
    } catch (IllegalArgumentException e) {
      // Vert.x would log the exception, which quotes the value.
      probe.end(
          failed(
              "the request was not sent, because one of its headers contains a character that HTTP"
                  + " does not allow"));
      return;
    }
    HttpUrl peer = proxy == null ? url : proxy;
    if (proxy != null) {
      through(proxy, options);
    }
    HostPort to = new HostPort(peer.host(), peer.port());
    dialer.request(probe, Dialer.Http.V1, to, options, this::failed, this::connected);
  }

  /** A proxy gets a plain request with the whole URL, and makes a tunnel for TLS. */
  private void through(HttpUrl via, RequestOptions options) {
    String[] login = via.user().reveal().split(":", 2);
    if (url.tls()) {
      ProxyOptions tunnel = new ProxyOptions();
      options.setProxyOptions(
          via.user().isEmpty() ? tunnel : tunnel.setUsername(login[0]).setPassword(login[1]));
      return;
    }
    options.setURI(url.origin() + url.target().reveal());
    if (!via.user().isEmpty()) {
      options.putHeader("Proxy-Authorization", via.authorization().reveal());
    }
  }

  private HttpResult failed(String why) {
    String route = proxy == null ? "" : " (through the proxy " + proxy.origin() + ")";
    return new HttpResult.Failed(method, url, url.withoutSuspectHost(why) + route, Secret.EMPTY);
  }

  /** The user's headers that the current server receives, {@code Host} included. */
  private Map<String, List<String>> header() {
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

  private RequestOptions options() {
    RequestOptions options =
        new RequestOptions()
            .setMethod(HttpMethod.valueOf(method))
            .setHost(url.host())
            .setPort(url.port())
            .setSsl(url.tls())
            .setURI(url.target().reveal());
    first.defaults().forEach(options::putHeader);
    if (url.tls()) {
      options
          .setHost(Certificates.name(first.tls(), url.host()))
          .setSslOptions(Certificates.options(first.tls()));
    }
    if (!url.user().isEmpty()) {
      options.putHeader("Authorization", url.authorization().reveal());
    }
    Map<String, List<String>> header = header();
    header.remove("Host");
    header.forEach((name, values) -> options.putHeader(name, List.<CharSequence>copyOf(values)));
    return options.putHeader(CheckRunners.CHECK_HEADER, "1");
  }

  private void connected(HttpClientRequest request) {
    probe.onTimeout(
        () -> failed("context deadline exceeded (Client.Timeout exceeded while awaiting headers)"));
    noteAddress(request.connection());
    request.authority(authority());
    HttpAnswerDecoder.install(request);
    Future<HttpClientResponse> answer =
        body.isEmpty() ? request.send() : request.send(Buffer.buffer(body.reveal()));
    answer
        .onSuccess(this::receive)
        .onFailure(e -> {
          String why = "the connection ended without a valid HTTP answer";
          Secret detail = Secret.of(String.valueOf(e.getMessage()));
          probe.end(new HttpResult.Failed(method, url, why, detail));
        });
  }

  private void noteAddress(HttpConnection connection) {
    String remote = address(connection.remoteAddress());
    firstAddress = redirects == 0 ? remote : firstAddress;
    elsewhere =
        Redirects.leadsElsewhere(firstAddress, remote, address(connection.localAddress()))
            ? remote
            : "";
  }

  /** A connection that has closed already may have none. */
  private static String address(@Nullable SocketAddress of) {
    return of == null ? "" : Objects.requireNonNullElse(of.hostAddress(), "");
  }

  /** The value of the {@code Host} header: that of the user, or that of the URL. */
  private HostAndPort authority() {
    List<String> own = header().getOrDefault("Host", List.of());
    HostAndPort given = own.isEmpty() ? null : HostAndPort.parseAuthority(own.getFirst(), -1);
    return given == null ? HostAndPort.create(url.authorityHost(), url.port()) : given;
  }

  private void receive(HttpClientResponse response) {
    String location = response.getHeader("Location");
    if (location != null && follows(response.statusCode())) {
      // The rest of the body is not needed. Vert.x would log its loss as an error.
      response.exceptionHandler(_ -> {});
      probe.releaseAtEnd(() -> {});
      var _ = response.request().connection().close();
      redirect(response.statusCode(), location);
      return;
    }
    Buffer content = Buffer.buffer();
    // Whatever happens to the body, the status is known.
    probe.onTimeout(() -> answered(response, content, false));
    response.exceptionHandler(_ -> probe.end(answered(response, content, false)));
    response.endHandler(_ -> probe.end(answered(response, content, true)));
    response.handler(part -> {
      content.appendBuffer(part);
      if (content.length() >= first.maxBodyBytes()) {
        probe.end(answered(response, content, false));
      }
    });
  }

  private HttpResult answered(HttpClientResponse response, Buffer content, boolean isWhole) {
    return new HttpResult.Answered(
        method,
        url,
        response.statusCode(),
        Secret.of(response.statusMessage()),
        Secret.of(Objects.requireNonNullElse(response.getHeader("Retry-After"), "")),
        Secret.of(content.toString(StandardCharsets.UTF_8)),
        isWhole,
        response.request().connection().sslSession(),
        elsewhere);
  }

  private boolean follows(int status) {
    return switch (status) {
      case 301, 302, 303 -> first.redirects() == HttpRequest.Redirects.ALL;
      case 307, 308 -> first.redirects() != HttpRequest.Redirects.NONE;
      default -> false;
    };
  }

  private void redirect(int status, String location) {
    if (redirects++ >= MAX_REDIRECTS) {
      probe.end(failed("stopped after " + MAX_REDIRECTS + " redirects"));
      return;
    }
    HttpUrl next;
    try {
      next = url.resolve(escaped(location));
    } catch (URISyntaxException e) {
      probe.end(failed("redirected to an invalid URL: " + e.getReason()));
      return;
    }
    if (status != 307 && status != 308 && !method.equals("HEAD")) {
      method = "GET";
      body = Secret.EMPTY;
    }
    String unsafe =
        !next.host().equalsIgnoreCase(url.host())
            ? "to another host"
            : url.tls() && !next.tls() ? "from https to http" : "";
    if (!body.isEmpty() && !unsafe.isEmpty()) {
      probe.end(
          failed(
              "the redirect %s was not followed, because the request body may be secret; write the final URL"
                  .formatted(unsafe)));
      return;
    }
    url = next;
    send();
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
}
