package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertStartsWith;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.http.Permission;
import io.discovery.api.http.Route;
import io.discovery.api.parts.AgentInfo;
import io.discovery.api.parts.Lifecycle.Reloaded;
import io.vertx.core.net.SocketAddress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ResponseWriterTest {
  @AutoClose private final RunningApi api = new RunningApi();

  private static String header(HttpResponse<String> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }

  @Test
  void readsHaveTheHeadersOfConsul() {
    HttpResponse<String> response = api.get("/v1/catalog/nodes");
    assertEquals("1", header(response, "X-Consul-Index"));
    assertEquals("true", header(response, "X-Consul-KnownLeader"));
    assertEquals("0", header(response, "X-Consul-LastContact"));
    assertEquals("leader", header(response, "X-Consul-Effective-Consistency"));
    assertEquals("Accept-Encoding", header(response, "Vary"));
    assertTrue(header(response, "Date").endsWith(" GMT"));
  }

  @Test
  void theAnswerNamesTheRequestedConsistency() {
    assertEquals(
        "stale", header(api.get("/v1/catalog/nodes?stale"), "X-Consul-Effective-Consistency"));
    assertEquals(
        "consistent",
        header(api.get("/v1/catalog/nodes?consistent"), "X-Consul-Effective-Consistency"));
  }

  @Test
  void aRepeatedReadSeesEveryWrite() {
    for (int i = 0; i < 5; i++) {
      api.put("/v1/kv/a", "value " + i);
      assertEquals("value " + i, api.get("/v1/kv/a?raw").body());
      assertEquals("value " + i, api.get("/v1/kv/a?raw").body());
    }
  }

  @Test
  void aRepeatedReadWithANamespaceIsStillRefused() {
    assertStatus(200, api.get("/v1/health/service/consul"));
    HttpResponse<String> response =
        api.send("GET", "/v1/health/service/consul", "", "X-Consul-Namespace", "team");
    assertStatus(400, response);
  }

  @Test
  void invalidUnicodeDoesNotBreakAnswers() {
    String body =
        "{\"Node\":\"x\",\"Address\":\"1.1.1.1\",\"Check\":{\"Name\":\"c\",\"Output\":"
            + "\"\\ud800 \\ud83d\\ude00 \\u2028\"}}";
    assertEquals("true", api.put("/v1/catalog/register", body).body());
    assertStatus(200, api.get("/v1/health/node/x"), "\\u2028");
  }

  @Test
  void aLongCheckOutputIsNotCutWithinACharacter() {
    String body =
        "{\"Node\":\"x\",\"Address\":\"1.1.1.1\",\"Check\":{\"Name\":\"c\",\"Output\":\"x%s\"}}"
            .formatted("😀".repeat(3000));
    assertEquals("true", api.put("/v1/catalog/register", body).body());
    assertContains(api.get("/v1/health/node/x").body(), "\\uDE00 ... (12001 bytes)\"");
  }

  @Test
  void aQueryWithAPercentEncodedIndexBlocks() throws Exception {
    api.put("/v1/kv/a", "1");
    long index = Long.parseLong(header(api.get("/v1/kv/a"), "X-Consul-Index"));
    String hidden = "/v1/kv/a?%69ndex=" + index + "&wait=1ms";
    for (int i = 0; i < 3; i++) {
      assertStatus(200, api.get(hidden));
      assertTrue(api.catalog.watched.tryAcquire(50, TimeUnit.SECONDS));
    }
  }

  @Test
  void storedValuesAreNeverExecutedByABrowser() {
    api.put("/v1/kv/page", "<script>");
    HttpResponse<String> response = api.get("/v1/kv/page?raw");
    assertEquals("<script>", response.body());
    assertEquals("sandbox", header(response, "Content-Security-Policy"));
    assertEquals("nosniff", header(response, "X-Content-Type-Options"));
  }

  @Test
  void anAbsentKeyHasAnIndexAndNoBody() {
    HttpResponse<String> response = api.get("/v1/kv/none");
    assertStatus(404, response);
    assertEquals("1", header(response, "X-Consul-Index"));
    assertEquals("", response.body());
  }

  @Test
  void anEmptyStoreHasAListOfKeysAndNoTree() {
    assertEquals("[]", api.get("/v1/kv/?keys").body());
    assertStatus(404, api.get("/v1/kv/?recurse"));
    assertStatus(404, api.get("/v1/kv/none?keys"));
  }

  @Test
  void answersAreCompressedOnRequest() throws IOException {
    String plain = api.get("/v1/catalog/nodes").body();
    for (int i = 0; i < 2; i++) {
      String request =
          "GET /v1/catalog/nodes HTTP/1.1\r\nHost: x\r\nAccept-Encoding: gzip\r\nConnection:"
              + " close\r\n\r\n";
      byte[] bytes = exchangeBytes(request);
      String text = new String(bytes, StandardCharsets.ISO_8859_1);
      int body = text.indexOf("\r\n\r\n") + 4;
      assertTrue(
          text.substring(0, body).toLowerCase(Locale.ROOT).contains("content-encoding: gzip"),
          text);
      byte[] compressed = Arrays.copyOfRange(bytes, body, bytes.length);
      try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
        assertEquals(plain, new String(in.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
  }

  /** The lines of each answer, without the date. All requests are sent on one connection. */
  private List<List<String>> answers(String... requests) throws IOException {
    String all = new String(exchangeBytes(String.join("", requests)), StandardCharsets.ISO_8859_1);
    return Stream.of(all.split("(?=HTTP/1)"))
        .map(each -> each.lines().filter(line -> !line.startsWith("date:")).toList())
        .toList();
  }

  @Test
  void theHeadersOfOneRequestDoNotReachTheNextOne() throws IOException {
    api.put("/v1/kv/a", "1");
    String get = "GET /v1/kv/a?raw HTTP/1.1\r\nHost: x\r\n";
    String plain = get + "\r\n";
    String gzip = get + "Accept-Encoding: gzip\r\n\r\n";
    String last = get + "Connection: close\r\n\r\n";
    List<String> expected = answers(plain, last).getFirst();
    for (int round = 0; round < 3; round++) {
      List<List<String>> got = answers(plain, gzip, gzip, gzip, plain, plain, plain, last);
      for (int i : new int[] {0, 4, 5, 6}) {
        assertEquals(expected, got.get(i));
      }
      assertTrue(got.get(1).contains("content-encoding: gzip"), got::toString);
      assertEquals(got.get(1), got.get(3));
      assertTrue(got.getLast().contains("connection: close"), got::toString);
    }
  }

  @Test
  void aRepeatedReadOfAnAbsentKeyKeepsItsStatus() {
    for (int i = 0; i < 5; i++) {
      assertStatus(404, api.get("/v1/kv/none"));
    }
  }

  private byte[] exchangeBytes(String request) throws IOException {
    try (Socket socket = api.connect()) {
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return socket.getInputStream().readAllBytes();
    }
  }

  @Test
  void selfShowsIdentityMemberAndStatistics() {
    String body = api.get("/v1/agent/self").body();
    assertStartsWith(
        body,
        "{\"Config\":{\"Datacenter\":\"home\",\"NodeName\":\"n1.example.lan\",\"NodeID\":\""
            + RunningApi.NODE_ID
            + "\",\"Revision\":\"abc\",\"Server\":true,\"Version\":\"0.1.0\"},"
            + "\"DebugConfig\":{\"ClientAddrs\":[\"127.0.0.1\"],\"DNSPort\":8600,"
            + "\"EnableDebug\":false,\"NodeName\":\"n1.example.lan\"},\"Coord\":null,"
            + "\"Member\":{\"Name\":\"n1.example.lan\"");
    assertContains(body, "\"Stats\":{\"agent\":{\"checks\":\"0\",\"services\":\"0\"}");
    assertTrue(body.endsWith("\"Meta\":{\"rack\":\"r9\"}}"), body);
  }

  @Test
  void aReloadFailsAndNamesQuarantinedFiles() {
    assertEquals("", api.put("/v1/agent/reload", "").body());
    api.lifecycle.notInEffect =
        Reloaded.refusing(List.of("web.json:3:5: port: is not between 0 and 65535"));
    assertStatus(500, api.put("/v1/agent/reload", ""), "web.json:3:5");
  }

  @Test
  void theStatusCodeShowsTheHealthOfAService() {
    api.put("/v1/agent/service/register", "{\"Name\":\"web\",\"Check\":{\"TTL\":\"9s\"}}");
    String at = "/v1/agent/health/service/id/web";
    assertStatus(503, api.get(at));
    api.put("/v1/agent/check/warn/service:web?note=hm", "");
    assertStatus(429, api.get(at));
    api.put("/v1/agent/check/update/service:web", "{\"Status\":\"passing\",\"Output\":\"fine\"}");
    HttpResponse<String> response = api.get(at);
    assertStatus(200, response);
    assertEquals("passing", header(response, "X-Consul-Reason"));
    assertContains(response.body(), "\"Output\":\"fine\"");
    assertStatus(200, api.put("/v1/agent/service/deregister/web", ""));
    assertStatus(404, api.get(at));
  }

  @Test
  void theContentHashChangesWithTheContent() {
    api.put("/v1/agent/service/register", "{\"Name\":\"web\",\"Port\":80}");
    HttpResponse<String> first = api.get("/v1/agent/service/web");
    assertContains(first.body(), header(first, "X-Consul-Contenthash"));
    api.put("/v1/agent/service/register", "{\"Name\":\"web\",\"Port\":81}");
    HttpResponse<String> second = api.get("/v1/agent/service/web");
    assertFalse(
        header(first, "X-Consul-Contenthash").equals(header(second, "X-Consul-Contenthash")));
  }

  @Test
  void aNodeIsFoundByItsId() {
    for (String path : new String[] {"/v1/catalog/node/", "/v1/catalog/node-services/"}) {
      String byName = api.get(path + RunningApi.NODE).body();
      assertEquals(byName, api.get(path + RunningApi.NODE_ID).body());
      assertEquals(byName, api.get(path + RunningApi.NODE_ID.toUpperCase(Locale.ROOT)).body());
    }
  }

  @Test
  void aPatternWithoutItsSlashIsRedirected() {
    HttpResponse<String> response = api.get("/v1/kv?keys");
    assertStatus(301, response);
    assertEquals("/v1/kv/?keys", header(response, "Location"));
  }

  @Test
  void optionsNameTheMethods() {
    HttpResponse<String> response = api.send("OPTIONS", "/v1/kv/x", "");
    assertStatus(200, response);
    assertEquals("OPTIONS,GET,PUT,DELETE", header(response, "Allow"));
    assertEquals("OPTIONS,GET", header(api.send("POST", "/v1/health/state/any", ""), "Allow"));
  }

  @Test
  void theWanListNamesServersWithTheirDatacenter() {
    String name = "\"Name\":\"" + RunningApi.NODE;
    assertTrue(api.get("/v1/agent/members?wan=1").body().contains(name + ".home\""));
    assertContains(api.get("/v1/agent/members?segment=_all").body(), name + "\"", "\"Status\":1");
  }

  @Test
  void theRootNamesTheProduct() {
    assertEquals("Discovery Agent", api.get("/").body());
  }

  @Test
  void aLongListOfDefinitionFilesIsCutAndCounted() {
    assertEquals("{\"Quarantined\":[],\"InForce\":0}", api.get("/v1/agent/definitions").body());
    TreeMap<String, List<String>> quarantined = new TreeMap<>();
    quarantined.put("/c/b.json", List.of("/c/b.json:1:1: it is empty; remove it"));
    quarantined.put("/c/a.json", List.of("1", "2", "3", "4", "5", "6", "7"));
    api.info.definitions = new AgentInfo.Definitions(3, quarantined);
    assertEquals(
        "{\"Quarantined\":["
            + "{\"File\":\"/c/a.json\",\"Problems\":[\"1\",\"2\",\"3\",\"4\",\"5\"],\"MoreProblems\":2},{\"File\":\"/c/b.json\",\"Problems\":[\"/c/b.json:1:1:"
            + " it is empty; remove it\"]}],\"InForce\":3}",
        api.get("/v1/agent/definitions").body());
    for (int i = 0; i < 200; i++) {
      quarantined.put("/d/" + i, List.of("x"));
    }
    String many = api.get("/v1/agent/definitions").body();
    assertTrue(many.endsWith("],\"MoreQuarantined\":102,\"InForce\":3}"), many);
  }

  @Test
  void everyRouteIsReachableAndDocumented() {
    Set<String> seen = new HashSet<>();
    List<Route> rows = api.rows();
    RouteMatcher table = new RouteMatcher(rows);
    for (Route row : rows) {
      assertTrue(seen.add(row.method() + " " + row.pattern()), "twice: " + row);
      assertFalse(row.docs().isBlank(), row::toString);
      RouteMatcher.Endpoint endpoint =
          table.find(row.isPrefix() ? row.pattern() + "x" : row.pattern());
      boolean open = row.pattern().equals("/") || row.pattern().startsWith("/v1/status/");
      boolean absent = row.action() instanceof Route.Action.Absent;
      // The files of the page contain no data, and a client may always ask who it is.
      boolean ofPage = Set.of("/ui/", "/v1/agent/caller").contains(row.pattern());
      boolean free =
          open
              || ofPage
              || absent
              || Set.of(
                      "/v1/agent/version",
                      "/v1/agent/openapi",
                      "/v1/catalog/datacenters",
                      "/v1/acl/token/self",
                      "/v1/git/webhook/")
                  .contains(row.pattern());
      assertEquals(free, row.permission() == Permission.NONE, row::toString);
      assertTrue(endpoint != null && endpoint.rows().contains(row), row::toString);
    }
  }

  @Test
  void aPortInUseIsNamed() {
    HttpApi second = api.another();
    CompletionException failure =
        Assertions.assertThrows(
            CompletionException.class,
            () ->
                second
                    .start(List.of(SocketAddress.inetSocketAddress(api.port(), "127.0.0.1")), null)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .orTimeout(50, TimeUnit.SECONDS)
                    .join());
    assertContains(String.valueOf(failure.getCause()), "127.0.0.1:" + api.port(), "-http-port");
  }

  @Test
  void theApiListensOnAUnixSocket(@TempDir Path directory) throws IOException {
    Path path = directory.resolve("http.sock");
    HttpApi second = api.another();
    second
        .start(List.of(SocketAddress.domainSocketAddress(path.toString())), null)
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(50, TimeUnit.SECONDS)
        .join();
    assertTrue(Files.exists(path));
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      channel.connect(UnixDomainSocketAddress.of(path));
      String request = "GET /v1/status/leader HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
      channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII)));
      String answer =
          new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(answer.endsWith("\"" + RunningApi.LEADER + "\""), answer);
    }
    second.close().toCompletionStage().toCompletableFuture().join();
  }
}
