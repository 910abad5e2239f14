package io.discovery.checks;

import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.document.secret.Headers;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.fixtures.LogLines;
import io.discovery.freeports.Ports;
import io.discovery.localstate.CheckOutput;
import io.discovery.localstate.definition.CheckDefinition;
import io.discovery.localstate.definition.CheckKind;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.NetServer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NetworkChecksTest {

  private final CheckRunFixture run = new CheckRunFixture();
  private int port;

  @BeforeEach
  void start() throws Exception {
    port = run.serve(NetworkChecksTest::answer);
  }

  @AfterEach
  void stop() throws Exception {
    run.close();
  }

  private static void answer(HttpServerRequest request) {
    switch (request.path()) {
      case "/ok" -> request.response().end("fine");
      case "/busy" -> request.response().setStatusCode(429).end();
      case "/broken" -> request.response().setStatusCode(503).end("down");
      case "/hop" -> request.response().setStatusCode(302).putHeader("Location", "/ok").end();
      case "/round" -> request.response().setStatusCode(302).putHeader("Location", "/round").end();
      case "/away" -> {
        String host = request.getParam("token") + ".invalid";
        request
            .response()
            .setStatusCode(302)
            .putHeader("Location", "//" + host + request.uri())
            .end();
      }
      case "/quote" ->
          request
              .body()
              .onSuccess(body ->
                  request
                      .response()
                      .setStatusMessage(request.getHeader("X-Key"))
                      .end(request.uri() + " " + request.headers() + body));
      case "/silent" -> request.pause();
      case "/endless" -> {
        request.response().setChunked(true);
        writeEndlessly(request);
      }
      default -> {
        String head =
            "%s %s %s %s "
                .formatted(
                    request.method(),
                    request.authority(),
                    request.getHeader("X-Role"),
                    request.getHeader("Authorization"));
        request.body().onSuccess(body -> request.response().end(head + body));
      }
    }
  }

  private static void writeEndlessly(HttpServerRequest request) {
    request
        .response()
        .write(Buffer.buffer("x".repeat(1000)))
        .onSuccess(_ -> writeEndlessly(request));
  }

  private String url(String path) {
    return "http://127.0.0.1:" + port + path;
  }

  private static CheckKind.Http get(String url) {
    return CheckRunFixture.get(HttpUrl.create(url), CheckKind.Tls.DEFAULT);
  }

  @Test
  void aTcpCheckPassesIfTheServerAcceptsTheConnection() throws Exception {
    assertEquals(
        new CheckResult(CheckStatus.PASSING, "TCP connect localhost:" + port + ": Success"),
        run.of(new CheckKind.Tcp("localhost", port)));
    assertEquals(
        new CheckResult(CheckStatus.PASSING, "TCP connect 127.0.0.1:" + port + ": Success"),
        run.of(new CheckKind.Tcp("127.0.0.1", port)));
  }

  @Test
  void aFailedTcpCheckReportsTheReason() throws Exception {
    int closed = Ports.free();
    assertEquals(
        CheckResult.critical("dial tcp 127.0.0.1:" + closed + ": connect: connection refused"),
        run.of(new CheckKind.Tcp("127.0.0.1", closed)));
    assertEquals(
        CheckResult.critical("dial tcp [::1]:" + closed + ": connect: connection refused"),
        run.of(new CheckKind.Tcp("::1", closed)));
    assertEquals(
        CheckResult.critical("dial tcp: lookup no-such-host.invalid: no such host"),
        run.of(new CheckKind.Tcp("no-such-host.invalid", closed)));
  }

  @Test
  void aTcpCheckTriesEveryAddressOfAName() throws Exception {
    // The server listens only on the second address, IPv4 or IPv6.
    List<InetAddress> addresses = List.of(InetAddress.getAllByName("localhost"));
    try (ServerSocket last = new ServerSocket(0, 1, addresses.getLast())) {
      assertEquals(
          CheckStatus.PASSING,
          run.of(new CheckKind.Tcp("localhost", last.getLocalPort())).status());
    }
  }

  @Test
  void theStatusCodeDecidesAboutAnHttpCheck() throws Exception {
    Map<String, CheckResult> table =
        Map.of(
            "/ok",
            new CheckResult(CheckStatus.PASSING, "HTTP GET " + url("/…") + ": 200 OK Output: fine"),
            "/busy",
            new CheckResult(
                CheckStatus.WARNING, "HTTP GET " + url("/…") + ": 429 Too Many Requests Output: "),
            "/broken",
            CheckResult.critical(
                "HTTP GET " + url("/…") + ": 503 Service Unavailable Output: down"),
            "/hop",
            new CheckResult(
                CheckStatus.PASSING, "HTTP GET " + url("/…") + ": 200 OK Output: fine"));
    for (Map.Entry<String, CheckResult> row : table.entrySet()) {
      assertEquals(row.getValue(), run.of(get(url(row.getKey()))));
    }
  }

  @Test
  void theExpectedStatusAndBodyDecideAboutAnHttpCheck() throws Exception {
    Map<CheckKind.Http, CheckStatus> table =
        Map.of(
            expecting("/broken", true, List.of(200, 503), "down"), CheckStatus.PASSING,
            expecting("/busy", true, List.of(200), ""), CheckStatus.CRITICAL,
            expecting("/ok", true, List.of(204), ""), CheckStatus.CRITICAL,
            expecting("/ok", true, List.of(), "fin"), CheckStatus.PASSING,
            expecting("/ok", true, List.of(), "well"), CheckStatus.CRITICAL,
            expecting("/hop", false, List.of(302), ""), CheckStatus.PASSING,
            expecting("/hop", false, List.of(), ""), CheckStatus.CRITICAL);
    for (Map.Entry<CheckKind.Http, CheckStatus> row : table.entrySet()) {
      assertEquals(row.getValue(), run.of(row.getKey()).status(), row.getKey().toString());
    }
    assertEquals(
        CheckResult.critical(
            "The body does not contain \"well\"\nHTTP GET " + url("/…") + ": 200 OK Output: fine"),
        run.of(expecting("/ok", true, List.of(), "well")));
  }

  private CheckKind.Http expecting(
      String path, boolean followRedirects, List<Integer> status, String body) {
    return new CheckKind.Http(
        HttpUrl.create(url(path)),
        "GET",
        Headers.NONE,
        Secret.EMPTY,
        followRedirects,
        status,
        body,
        CheckKind.Tls.DEFAULT);
  }

  @Test
  void anHttpCheckSendsMethodHeadersHostCredentialsAndBody() throws Exception {
    TreeMap<String, List<String>> header = new TreeMap<>();
    header.put("Host", List.of("other.example:81"));
    header.put("X-Role", List.of("web"));
    String url = "http://me:secret@localhost:" + port + "/echo";
    CheckResult result = run.of(request("POST", url, Headers.of(header), Secret.of("hello")));
    assertEquals(CheckStatus.PASSING, result.status());
    String sent = "POST other.example:81 web <hidden> hello";
    assertTrue(result.output().endsWith(sent), result.output());
  }

  @Test
  void theOutputHasNoSecretOfTheRequestEvenIfTheServerRepeatsIt() throws Exception {
    for (String path : List.of("/quote", "/away", "/round")) {
      String output =
          run.of(
                  request(
                      "POST",
                      url(path + "?token=s3cr3t1").replace("//", "//me:s3cr3t2@"),
                      Headers.of(Map.of("X-Key", List.of("s3cr3t3"))),
                      Secret.of("{\"password\": \"s3cr3t4\"}")))
              .output();
      assertTrue(path.equals("/round") || output.contains(Secret.HIDDEN), output);
      assertLacks(output, "s3cr3t", "bWU6czNjcjN0Mg");
    }
  }

  @Test
  void aHostThatMayBeAPartOfThePasswordIsNotNamed() throws Exception {
    String output = run.of(get("http://me:p@127.0.0.1:" + Ports.free() + "/word@db")).output();
    assertTrue(output.contains("connection refused") && !output.contains("127.0.0.1"), output);
  }

  @Test
  void aHeaderThatCannotBeSentIsNotQuoted() throws Exception {
    Headers header = Headers.of(Map.of("X-Key", List.of("s3cr3t\u000b")));
    assertEquals(
        CheckResult.critical(
            "Get \""
                + url("/")
                + "\": the request was not sent, because one of its headers contains a character"
                + " that HTTP does not allow"),
        run.of(request("GET", url("/"), header, Secret.EMPTY)));
  }

  @Test
  void aFailedHttpCheckReportsTheReason() throws Exception {
    int closed = Ports.free();
    String refused = "http://127.0.0.1:" + closed + "/x";
    Map<String, String> table =
        Map.of(
            refused,
            "Get \""
                + refused.replace("/x", "/…")
                + "\": dial tcp 127.0.0.1:"
                + closed
                + ": connect: connection refused",
            "http://no-such-host.invalid/",
            "Get \"http://no-such-host.invalid/\": dial tcp: lookup no-such-host.invalid:"
                + " no such host",
            url("/round"),
            "Get \"" + url("/…") + "\": stopped after 10 redirects");
    for (Map.Entry<String, String> row : table.entrySet()) {
      assertEquals(CheckResult.critical(row.getValue()), run.of(get(row.getKey())));
    }
  }

  @Test
  void aResponseThatIsNotHttpIsReportedOnlyByTheResult() throws Exception {
    NetServer other =
        run.vertx
            .createNetServer()
            .connectHandler(socket -> socket.handler(_ -> socket.write("nonsense\r\n\r\n")))
            .listen(0, "127.0.0.1")
            .await(50, TimeUnit.SECONDS);
    try (LogLines log = new LogLines("io.vertx.core.net.impl.ConnectionBase")) {
      String url = "http://127.0.0.1:" + other.actualPort() + "/";
      assertEquals(
          CheckResult.critical("Get \"" + url + "\": malformed HTTP response \"nonsense\""),
          run.of(get(url)));
      assertEquals(List.of(), log.lines());
    }
  }

  @Test
  void theUnreadBodyOfARedirectIsNotLogged() throws Exception {
    String target = "http://127.0.0.1:" + run.serve(request -> request.response().end());
    int port =
        run.serve(request -> {
          request.response().setStatusCode(302).putHeader("Location", target);
          var _ = request.response().setChunked(true).write("endless");
        });
    try (LogLines log = new LogLines("io.vertx.core.http.impl.HttpClientResponseImpl")) {
      assertEquals(CheckStatus.PASSING, run.of(get("http://127.0.0.1:" + port)).status());
      assertEquals(List.of(), log.lines());
    }
  }

  /** As a script behind inetd does. Its answer may arrive before the request has left. */
  @Test
  void aServerMayAnswerAndCloseWithoutReadingTheRequest() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      for (int i = 0; i < 200; i++) {
        var result =
            run.start(get("http://127.0.0.1:" + server.getLocalPort()), Duration.ofSeconds(40));
        try (Socket client = server.accept()) {
          client.getOutputStream().write("HTTP/1.1 200 OK\n\nup".getBytes(StandardCharsets.UTF_8));
        }
        CheckResult got = result.get(60, TimeUnit.SECONDS);
        assertEquals(CheckStatus.PASSING, got.status(), got.output());
      }
    }
  }

  @Test
  void aServerThatDoesNotRespondIsCriticalAfterTheTimeout() throws Exception {
    CheckResult result = run.of(get(url("/silent")), Duration.ofMillis(300));
    assertEquals(
        CheckResult.critical(
            "Get \""
                + url("/…")
                + "\": context deadline exceeded"
                + " (Client.Timeout exceeded while awaiting headers)"),
        result);
  }

  @Test
  void anEndlessBodyIsReadOnlyUpToTheLimit() throws Exception {
    CheckResult result = run.of(get(url("/endless")));
    assertEquals(CheckStatus.PASSING, result.status());
    assertTrue(result.output().getBytes(StandardCharsets.UTF_8).length <= CheckOutput.MAX_BYTES);
  }

  @Test
  void aCancelledRunReportsNoResult() throws Exception {
    CheckDefinition check = CheckRunFixture.definition(get(url("/silent")), Duration.ofMillis(200));
    CompletableFuture<CheckResult> result = new CompletableFuture<>();
    run.runners.run(check, result::complete).cancel();
    // A run with a longer timeout that started later has ended, so the cancelled one would have,
    // too.
    CheckResult _ = run.of(get(url("/silent")), Duration.ofMillis(300));
    assertTrue(!result.isDone(), "reported a result");
  }

  private static CheckKind.Http request(String method, String url, Headers headers, Secret body) {
    return new CheckKind.Http(
        HttpUrl.create(url), method, headers, body, true, List.of(), "", CheckKind.Tls.DEFAULT);
  }
}
