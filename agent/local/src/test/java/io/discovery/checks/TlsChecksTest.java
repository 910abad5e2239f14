package io.discovery.checks;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertStartsWith;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.registry.CheckStatus;
import io.discovery.document.secret.Headers;
import io.discovery.document.secret.Secret;
import io.discovery.document.url.HttpUrl;
import io.discovery.localstate.definition.CheckKind;
import io.discovery.tls.TestAuthority;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.PemKeyCertOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks a server whose certificate expires in some days and whose authority is unknown. */
class TlsChecksTest {
  private static final CheckKind.Tls UNVERIFIED = new CheckKind.Tls(true, "", Duration.ZERO);
  private static final CheckKind.Tls EXPIRES_SOON =
      new CheckKind.Tls(true, "", Duration.ofDays(14));
  private static final CheckKind.Tls EXPIRES_LATER =
      new CheckKind.Tls(true, "", Duration.ofDays(2));

  @AutoClose private final CheckRunFixture run = new CheckRunFixture();
  private final CompletableFuture<HttpServerRequest> held = new CompletableFuture<>();
  private int port;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    TestAuthority authority = new TestAuthority(directory);
    authority.issue("localhost");
    HttpServer server =
        run.vertx
            .createHttpServer(
                new HttpServerOptions()
                    .setSsl(true)
                    .setSni(true)
                    .setKeyCertOptions(
                        new PemKeyCertOptions()
                            .setCertPath(directory.resolve("localhost.pem").toString())
                            .setKeyPath(directory.resolve("localhost.key").toString())))
            .requestHandler(this::answer)
            .listen(0, "127.0.0.1")
            .await(50, TimeUnit.SECONDS);
    port = server.actualPort();
  }

  private void answer(HttpServerRequest request) {
    if (request.path().equals("/held")) {
      held.complete(request);
    } else if (request.path().equals("/to")) {
      request.response().setStatusCode(308).putHeader("Location", request.query()).end();
    } else if (request.path().equals("/keys")) {
      request.response().end(request.getHeader("X-Key") + " " + request.getHeader("Cookie"));
    } else {
      request
          .response()
          .end(request.connection().indicatedServerName() + " " + request.authority());
    }
  }

  private CheckResult tcp(CheckKind.Tls tls) throws Exception {
    return run.of(new CheckKind.Tcp("localhost", port, true, tls));
  }

  private CheckResult http(CheckKind.Tls tls) throws Exception {
    return run.of(get("/", tls));
  }

  private CheckKind.Http get(String path, CheckKind.Tls tls) {
    String url = "https://localhost:" + port + path;
    return CheckRunFixture.get(HttpUrl.create(url), tls);
  }

  private HttpResult post(String url, String redirected) throws Exception {
    return run.of(
        new HttpRequest(
            "POST",
            HttpUrl.create(url + "/to?" + redirected + "/keys"),
            Map.of(),
            Headers.of(Map.of("X-Key", List.of("k"), "Cookie", List.of("c"))),
            Secret.of("{}"),
            UNVERIFIED,
            HttpRequest.Redirects.WITH_BODY,
            100));
  }

  private static String body(HttpResult result) {
    return assertInstanceOf(HttpResult.Answered.class, result).body().reveal();
  }

  @Test
  void aRedirectToHttpsKeepsHeadersOnTheSameHostAndNoneLeadsABodyAway() throws Exception {
    String plain = "http://localhost:" + run.serve(this::answer);
    assertEquals("k null", body(post(plain, "https://localhost:" + port)));
    HttpResult away = post(plain, "https://127.0.0.1:" + port);
    assertContains(assertInstanceOf(HttpResult.Failed.class, away).why(), "to another host");
    HttpResult back = post("https://localhost:" + port, plain);
    assertTrue(assertInstanceOf(HttpResult.Failed.class, back).why().contains("https to http"));
  }

  @Test
  void anUnknownAuthorityIsCriticalUnlessTheVerificationIsSkipped() throws Exception {
    for (CheckResult unknown : List.of(tcp(CheckKind.Tls.DEFAULT), http(CheckKind.Tls.DEFAULT))) {
      assertEquals(CheckStatus.CRITICAL, unknown.status());
      assertContains(unknown.output(), "tls: unable to find valid certification path");
    }
    assertEquals(
        new CheckResult(CheckStatus.PASSING, "TCP+TLS connect localhost:" + port + ": Success"),
        tcp(UNVERIFIED));
    assertEquals(CheckStatus.PASSING, http(UNVERIFIED).status());
  }

  @Test
  void aCheckVerifiesCertificatesEvenIfAnotherCheckOfTheHostDoesNot() throws Exception {
    CompletableFuture<CheckResult> other =
        run.start(get("/held", UNVERIFIED), Duration.ofSeconds(50));
    HttpServerRequest connected = held.get(50, TimeUnit.SECONDS);
    assertEquals(CheckStatus.CRITICAL, http(CheckKind.Tls.DEFAULT).status());
    connected.response().end();
    assertEquals(CheckStatus.PASSING, other.get(50, TimeUnit.SECONDS).status());
  }

  @Test
  void aCertificateThatExpiresSoonIsAWarningFromTheConfiguredTimeOn() throws Exception {
    for (CheckResult warns : List.of(tcp(EXPIRES_SOON), http(EXPIRES_SOON))) {
      assertEquals(CheckStatus.WARNING, warns.status());
      assertStartsWith(warns.output(), "The certificate of CN=localhost expires in 119h");
    }
    assertEquals(CheckStatus.PASSING, tcp(EXPIRES_LATER).status());
    assertEquals(CheckStatus.PASSING, http(EXPIRES_LATER).status());
  }

  @Test
  void aConfiguredServerNameReplacesTheHost() throws Exception {
    CheckResult result = http(new CheckKind.Tls(true, "www.example.com", Duration.ZERO));
    assertTrue(result.output().endsWith("www.example.com localhost:" + port), result.output());
  }

  @Test
  void aPortWithoutTlsIsCriticalForATlsCheck() throws Exception {
    int port = run.serve(request -> request.response().end());
    CheckKind.Http http =
        CheckRunFixture.get(HttpUrl.create("http://localhost:" + port + "/"), EXPIRES_SOON);
    assertEquals(CheckStatus.PASSING, run.of(http).status());
    assertEquals(CheckStatus.PASSING, run.of(new CheckKind.Tcp("localhost", port)).status());
    assertEquals(
        CheckStatus.CRITICAL,
        run.of(new CheckKind.Tcp("localhost", port, true, UNVERIFIED)).status());
  }
}
