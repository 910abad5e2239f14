package io.discovery.tls;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.runtime.Scheduler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RevocationPollerTest {
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);

  private final Logger log = Logger.getLogger("io.discovery.tls");
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final Vertx vertx = Vertx.vertx();
  private final Path directory;
  private final TestAuthority authority;
  private final TestAuthority foreign;
  private volatile String served = "";

  /** The clock of the servers, which is not that of the agent. */
  private volatile Instant now = Instant.parse("2020-02-01T00:00:00Z");

  private volatile Instant modified = now;

  RevocationPollerTest(@TempDir Path directory, @TempDir Path other) {
    this.directory = directory;
    authority = new TestAuthority(directory);
    foreign = new TestAuthority(other);
    log.setFilter(line -> line.getLevel().equals(Level.WARNING) && warnings.add(line.getMessage()));
  }

  @AfterEach
  void stop() {
    log.setFilter(null);
    vertx.close().await();
  }

  /** Serves lists as Puppet's authority does: with a Date, and without Last-Modified. */
  private final class Server {
    final List<Integer> statuses = new CopyOnWriteArrayList<>();
    final Set<HttpConnection> connections = ConcurrentHashMap.newKeySet();
    final String url;
    volatile boolean down;
    volatile boolean sendsLastModified;
    volatile String since = "";

    Server(TlsFiles files) {
      HttpServerOptions options =
          new HttpServerOptions()
              .setSsl(true)
              .setKeyCertOptions(
                  new PemKeyCertOptions().setCertPath(files.certificate()).setKeyPath(files.key()));
      int port =
          vertx
              .createHttpServer(options)
              .requestHandler(this::answer)
              .listen(0, "127.0.0.1")
              .await()
              .actualPort();
      url = "https://localhost:" + port + "/crl?token=s3cr3t";
    }

    private void answer(HttpServerRequest request) {
      since = Objects.requireNonNullElse(request.getHeader("If-Modified-Since"), "");
      boolean known = !since.isEmpty() && !modified.isAfter(DATE.parse(since, Instant::from));
      int status = down ? 503 : known ? 304 : 200;
      statuses.add(status);
      connections.add(request.connection());
      HttpServerResponse response = request.response().setStatusCode(status);
      response.putHeader("Date", DATE.format(now));
      if (sendsLastModified) {
        response.putHeader("Last-Modified", DATE.format(modified));
      }
      var _ = status == 200 ? response.end(served) : response.end();
    }
  }

  /** Replaces the served lists, at the present time of the servers. */
  private void serve(String lists) {
    served = lists;
    modified = now;
  }

  /** Returns a port with a copy of the present lists as its file, or without a file. */
  private Tls port(boolean withFile, Server... servers) throws IOException {
    TlsFiles own = authority.issue("agent");
    String file =
        withFile ? Files.writeString(directory.resolve("copy"), lists(authority)).toString() : "";
    return Tls.read(
        "server",
        new TlsSettings(
            new TlsFiles(own.authorities(), own.certificate(), own.key(), file),
            true,
            true,
            true,
            Set.of(),
            true,
            TlsSettings.PROTOCOLS,
            List.of(),
            false,
            Stream.of(servers).map(each -> each.url).toList()));
  }

  private static String lists(TestAuthority of) throws IOException {
    return Files.readString(of.directory().resolve("crl.pem"));
  }

  @Test
  void aRevocationSurvivesBadDownloadsAndARestart() throws IOException {
    Tls port = port(false, new Server(authority.issue("localhost")));
    RevocationPoller poller = new RevocationPoller(Scheduler.SYSTEM, List.of(port), directory);
    String none = port.revokedDigest();
    String older = lists(authority);
    serve(older);
    poller.poll();
    assertEquals(none, port.revokedDigest());
    authority.revokeLast();
    serve(lists(authority));
    poller.poll();
    String revoked = port.revokedDigest();
    assertNotEquals(none, revoked);

    for (String bad :
        List.of(older, lists(foreign), "", "<html>", "x".repeat(TlsFiles.MAX_BYTES + 1))) {
      serve(bad);
      assertThrows(IOException.class, poller::poll);
      assertEquals(revoked, port.revokedDigest());
    }

    Tls restarted = Tls.read("server", port.settings());
    RevocationPoller again = new RevocationPoller(Scheduler.SYSTEM, List.of(restarted), directory);
    serve(older);
    assertThrows(IOException.class, again::poll);
    assertEquals(revoked, restarted.revokedDigest());
  }

  @Test
  void aServerThatOtherConnectionsWouldRefuseIsRefused() throws IOException {
    Map<Server, String> reasons = new LinkedHashMap<>();
    reasons.put(new Server(authority.issue("web")), "localhost found");
    reasons.put(new Server(foreign.issue("localhost")), "PKIX path");
    reasons.put(
        new Server(authority.issueByAnotherIntermediate("localhost", "Mail CA", false)),
        "is not in ca_file");
    reasons.put(new Server(authority.issue("localhost")), "is revoked");
    authority.revokeLast();
    serve(lists(authority));
    for (Map.Entry<Server, String> each : reasons.entrySet()) {
      RevocationPoller poller =
          new RevocationPoller(Scheduler.SYSTEM, List.of(port(true, each.getKey())), directory);
      String why = String.valueOf(assertThrows(IOException.class, poller::poll).getMessage());
      assertContains(why, each.getValue());
      assertLacks(why, "s3cr3t");
    }
  }

  /** Returns a poller that has the lists of an hour ago, and would not download them again. */
  private RevocationPoller settled(Tls port) throws IOException {
    serve(lists(authority));
    now = now.plus(Duration.ofHours(1));
    RevocationPoller poller = new RevocationPoller(Scheduler.SYSTEM, List.of(port), directory);
    poller.poll();
    // The first lists have changed the credentials.
    poller.poll();
    return poller;
  }

  @Test
  void unchangedListsAreNotDownloaded_andTheConnectionIsKept() throws IOException {
    Server server = new Server(authority.issue("localhost"));
    Tls port = port(true, server);
    RevocationPoller poller = settled(port);
    server.statuses.clear();
    int connections = server.connections.size();
    poller.poll();
    poller.poll();
    String none = port.revokedDigest();
    // In the same second as the last download.
    authority.revokeLast();
    serve(lists(authority));
    poller.poll();
    assertEquals(List.of(304, 304, 200), server.statuses);
    assertNotEquals(none, port.revokedDigest());
    assertEquals(connections, server.connections.size());
  }

  @Test
  void aWebServerGetsItsLastModifiedBack() throws IOException {
    Server server = new Server(authority.issue("localhost"));
    server.sendsLastModified = true;
    settled(port(true, server)).poll();
    assertEquals(DATE.format(modified), server.since);
  }

  @Test
  void listsThatArriveWithAnOldTimeAreFoundWithinARound() throws IOException {
    Tls port = port(true, new Server(authority.issue("localhost")));
    RevocationPoller poller = settled(port);
    String none = port.revokedDigest();
    authority.revokeLast();
    served = lists(authority);
    for (int i = 0; i < RevocationPoller.POLLS_PER_ROUND; i++) {
      poller.poll();
    }
    assertNotEquals(none, port.revokedDigest());
  }

  @Test
  void theNextAddressIsUsedWhileTheFirstFails() throws IOException {
    Server first = new Server(authority.issue("localhost"));
    Server second = new Server(authority.files("localhost"));
    Tls port = port(true, first, second);
    RevocationPoller poller = settled(port);
    assertEquals(List.of(), second.statuses);
    String none = port.revokedDigest();
    first.down = true;
    first.statuses.clear();
    authority.revokeLast();
    serve(lists(authority));
    poller.poll();
    poller.poll();
    assertNotEquals(none, port.revokedDigest());
    assertEquals(List.of(503), first.statuses, "the second address is asked first from now on");
    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.getFirst().contains("status 503"), warnings::toString);

    first.down = false;
    for (int i = 0; i < RevocationPoller.POLLS_PER_ROUND; i++) {
      poller.poll();
    }
    assertTrue(first.statuses.contains(200), "the first address is preferred again");
  }

  /** The list of infrastructure nodes has numbers of its own, which rise more slowly. */
  @Test
  void aDownloadThatIsOlderThanTheFileIsReported() throws IOException {
    Server server = new Server(authority.issue("localhost"));
    serve(lists(authority));
    authority.issue("web");
    authority.revokeLast();
    Tls port = port(true, server);
    String inFile = port.revokedDigest();
    RevocationPoller poller = new RevocationPoller(Scheduler.SYSTEM, List.of(port), directory);
    poller.poll();
    poller.poll();
    assertEquals(inFile, port.revokedDigest());
    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.getFirst().contains("enable-infra-crl"), warnings::toString);
  }
}
