package io.discovery.git;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.discovery.document.secret.Secret;
import io.discovery.fixtures.Exchanges;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The password of a source is sent to the server of its URL, and to no other. */
class RedirectTest {
  private final List<HttpServer> servers = new ArrayList<>();

  /** Host and directory of each request that had a password. */
  private final Set<String> authorized = ConcurrentHashMap.newKeySet();

  private volatile String challenges = "Basic realm=\"git\"";

  @TempDir Path home;

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.0.0.2"})
  void anotherHostOrPortGetsNoPassword(String host) throws IOException, SyncFailure {
    String other = serve(host, "");
    String source = serve("127.0.0.1", "http://" + other);
    String failure = failure("http://" + source + "/old");
    assertEquals(Set.of(source + "/old"), authorized);
    assertContains(failure, "redirects to http://" + other + ", to which the password is not sent");
  }

  @Test
  void aRepositoryThatHasMovedOnItsServerGetsThePassword() throws IOException, SyncFailure {
    String source = serve("127.0.0.1", "");
    String _ = failure("http://" + source + "/old");
    assertEquals(Set.of(source + "/old", source + "/new"), authorized);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Bearer realm=\"g\", Basic realm=\"g\"",
        "NTLM,,basic realm=g",
        "Negotiate, Basic realm=\"g\", charset=\"UTF-8\"",
        "Bearer realm=\"a\\\", Digest b\", error = x, Other YQ==, Basic"
      })
  void basicIsFoundAmongTheChallengesOfOneHeader(String header) throws IOException, SyncFailure {
    challenges = header;
    String source = serve("127.0.0.1", "");
    String _ = failure("http://" + source + "/new");
    assertEquals(Set.of(source + "/new"), authorized);
  }

  @Test
  void aFailureDoesNotShowTheQueryOfTheSource() throws IOException, SyncFailure {
    assertLacks(failure("http://" + serve("127.0.0.1", "") + "/new?private_token=t0k3n"), "t0k3n");
  }

  private String failure(String url) throws IOException, SyncFailure {
    GitSettings.Remote remote =
        new GitSettings.Remote(url, "main", null, home, "deploy", Secret.of("s3cr3t"));
    try (GitRepository clone = SyncFixture.OPENER.open(home.resolve("clone"), remote)) {
      return String.valueOf(assertThrows(SyncFailure.class, clone::fetch).getMessage());
    }
  }

  /** Starts a server that wants a password, redirects /old to /new and has nothing there. */
  private String serve(String host, String movedTo) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(host), 0), 0);
    servers.add(server);
    String address = host + ":" + server.getAddress().getPort();
    server.createContext("/", exchange -> answer(exchange, address, movedTo));
    server.start();
    return address;
  }

  private void answer(HttpExchange exchange, String address, String movedTo) throws IOException {
    String directory = exchange.getRequestURI().getPath().substring(0, "/old".length());
    int status = 401;
    if (exchange.getRequestHeaders().containsKey("Authorization")) {
      authorized.add(address + directory);
      status = directory.equals("/old") ? 302 : 404;
    }
    exchange.getResponseHeaders().set("WWW-Authenticate", challenges);
    exchange.getResponseHeaders().set("Location", movedTo + "/new/info/refs");
    Exchanges.respond(exchange, status, "");
  }
}
