package io.discovery.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.document.url.HttpUrl;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.os.OutgoingProxy;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the requests of a check with those of curl. All names resolve to one server. */
@Tag("tools")
class HttpChecksAndCurlTest {
  /** URLs without their port; {@code /to?} redirects to the URL that follows. */
  private static final List<String> URLS =
      List.of(
          "http://my_service:%d/",
          "http://my_service:%d",
          "HTTP://My_Service:%d/Path",
          "http://my_service.:%d/",
          "http://%%6dy_service:%d/",
          "http://my_service:%d?q=a|b",
          "http://my_service:%d/?q={\"a\":1}",
          "http://my_service:%d/?q=100%%",
          "http://my_service:%d/a|b{\"x\"}<y>^`z?<x>^`[1]\\z'",
          "http://my_service:%d/%%41%%zz%%2f/a\\b",
          "http://my_service:%d/ü/ö?q",
          "http://my_service:%d/x?y#top?z",
          "http://my_service:%d#top",
          "http://my_service:%d/??a=?b",
          "http://my_service:%d/a/../b/./c/..",
          "http://my_service:%d//a//b/.",
          "http://user:p%%40ss@my_service:%d/",
          "http://user@my_service:%d/",
          "http://[::1]:%d/",
          "http://[fe80::1%%25lo]:%d/",
          "http://127.1:%d/",
          "http://0x7f000001:%d/",
          "http://bücher.example:%d/",
          "http://my_service:%d/d/to?/x",
          "http://my_service:%d/d/to?x%%20y",
          "http://my_service:%d/d/to?../up?q=a|b",
          "http://my_service:%d/d/to?/%%C3%%BC/%%FC",
          "http://u:p@my_service:%1$d/to?http://other_service:%1$d/x");

  /** URLs that curl refuses; some would add a line to the request. */
  private static final List<String> REFUSED =
      List.of(
          "http://my_service:%d/a\r\nX-Role: admin",
          "http://my_service%%0d%%0aX-Role:%d/",
          "http://my service:%d/",
          "http://my_service:%dx/",
          "http://[::1:%d/");

  private final Vertx vertx = Vertx.vertx();
  private final ServerSocket server;

  HttpChecksAndCurlTest() throws IOException {
    server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(this::serve);
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
    vertx.close().await(50, TimeUnit.SECONDS);
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        client.getOutputStream().write(answer(head(client.getInputStream())));
      } catch (IOException e) {
        // The client has disconnected, or the test has ended.
      }
    }
  }

  private static String head(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    for (int b = in.read(); b >= 0; b = in.read()) {
      head.append((char) b);
      if (head.indexOf("\r\n\r\n") >= 0) {
        break;
      }
    }
    return head.toString();
  }

  /** A redirect, or those lines of the request that depend on the URL. */
  private static byte[] answer(String head) {
    String target = head.substring(0, Math.max(0, head.indexOf(" HTTP/1.1")));
    int to = target.indexOf("/to?");
    if (to >= 0) {
      String location = unescaped(target.substring(to + "/to?".length()));
      return ("HTTP/1.1 302 Found\r\nLocation: " + location + "\r\nConnection: close\r\n\r\n")
          .getBytes(StandardCharsets.ISO_8859_1);
    }
    List<String> lines = new ArrayList<>(List.of(escaped(target)));
    for (String line : head.split("\r\n", -1)) {
      String name = line.toLowerCase(Locale.ROOT);
      if (name.startsWith("host:")) {
        lines.add(name);
      } else if (name.startsWith("authorization:") || name.startsWith("x-")) {
        lines.add(name.substring(0, name.indexOf(':')) + line.substring(name.indexOf(':')));
      }
    }
    lines.subList(1, lines.size()).sort(null);
    return ("HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n" + String.join("\n", lines))
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  private static String unescaped(String text) {
    StringBuilder plain = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      boolean escape = text.charAt(i) == '%';
      plain.append(
          escape ? (char) Integer.parseInt(text.substring(i + 1, i + 3), 16) : text.charAt(i));
      i += escape ? 2 : 0;
    }
    return plain.toString();
  }

  /** curl escapes characters beyond ASCII in lower case. */
  private static String escaped(String target) {
    return target.replaceAll("%c3%bc", "%C3%BC").replace("%c3%b6", "%C3%B6").replace("%fc", "%FC");
  }

  private String curl(String url) throws Exception {
    String here = "::127.0.0.1:" + server.getLocalPort();
    Process curl =
        new ProcessBuilder(
                "xargs",
                "-0",
                "env",
                "LC_ALL=C.UTF-8",
                "curl",
                "-q",
                "-gsL",
                "-m",
                "50",
                "--noproxy",
                "*",
                "-H",
                CheckRunners.CHECK_HEADER + ": 1",
                "--connect-to",
                here)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    // The JVM would encode an argument in the user's locale, which may be ASCII.
    try (var input = curl.getOutputStream()) {
      input.write(url.getBytes(StandardCharsets.UTF_8));
    }
    String output = new String(curl.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    return curl.waitFor() == 0 ? output : "refused";
  }

  private Future<List<InetAddress>> here(Context context, String host) {
    return Future.succeededFuture(List.of(server.getInetAddress()));
  }

  private String check(String url) throws Exception {
    HttpRequest request;
    try {
      request = HttpCheck.request(CheckRunFixture.get(HttpUrl.of(url), CheckKind.Tls.DEFAULT));
    } catch (URISyntaxException e) {
      return "refused";
    }
    Dialer dialer = new Dialer(vertx, this::here);
    CompletableFuture<HttpResult> done = new CompletableFuture<>();
    Context context = vertx.getOrCreateContext();
    NetworkProbe<HttpResult> probe =
        new NetworkProbe<>(context, Duration.ofSeconds(50), done::complete);
    context.runOnContext(_ -> new HttpSender(dialer, request, OutgoingProxy.NONE, probe).send());
    CheckResult result = unredacted(done.get(60, TimeUnit.SECONDS));
    dialer.close();
    return result.output();
  }

  private static CheckResult unredacted(HttpResult result) {
    return result instanceof HttpResult.Answered answer
        ? new CheckResult(CheckStatus.PASSING, answer.body().reveal())
        : CheckResult.critical(result.toString());
  }

  private List<String> answers(List<String> urls, Client client) {
    return urls.stream()
        .map(url -> {
          String here = url.formatted(server.getLocalPort());
          try {
            return here + " " + client.get(here);
          } catch (Exception e) {
            throw new UncheckedIOException(new IOException(here, e));
          }
        })
        .toList();
  }

  private interface Client {
    String get(String url) throws Exception;
  }

  @Test
  void aCheckSendsTheSameRequestAsCurl() {
    assertEquals(
        String.join("\n", answers(URLS, this::curl)),
        String.join("\n", answers(URLS, this::check)));
  }

  /** Versions 7.88 and 8.14 of curl differ for these URLs. A check sends what the former does. */
  @ParameterizedTest
  @CsvSource({
    "http://my_service:%d/?, GET /?",
    "http://my_service:%d//a//%%2e%%2e/b/., GET //a//%2e%2e/b/",
    "http://u:p@my_service:%1$d/to?http://MY_SERVICE:%1$d/x, GET /x|authorization: Basic dTpw"
  })
  void aCheckSendsTheUrlAsWrittenWhereVersionsOfCurlDiffer(String url, String lines)
      throws Exception {
    int port = server.getLocalPort();
    assertEquals(
        lines + "|host: my_service:" + port + "|x-discovery-check: 1",
        check(url.formatted(port)).replace('\n', '|'));
  }

  @Test
  void aUrlCannotAddALineToARequest() {
    assertEquals(answers(REFUSED, this::curl), answers(REFUSED, this::check));
    assertEquals(answers(REFUSED, _ -> "refused"), answers(REFUSED, this::check));
  }
}
