package io.discovery.snapshots;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertStartsWith;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.RunningApi;
import io.discovery.api.http.HttpLimits;
import io.discovery.backend.CommandFailure;
import io.discovery.catalog.Command;
import io.discovery.catalog.Parts;
import io.discovery.catalog.PendingRestore;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.Topic;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.codec.StateStream;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.snapshots.archive.Archive;
import io.discovery.snapshots.archive.ArchiveReader;
import io.discovery.snapshots.archive.ArchiveWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code /v1/snapshot} over the real API and the real catalog. */
@Timeout(120)
public class SnapshotEndpointsTest {
  private static final int VALUE = 300_000;
  private static final int KEYS = 12;

  /** More than the socket buffers hold: four clients that do not read block four saves. */
  private static final int MANY_KEYS = 80;

  @TempDir static Path spool;

  private final RunningApi api =
      new RunningApi(
          RunningApi.ACCESS, (parts, _) -> List.of(new SnapshotEndpoints(parts, spool)::addTo));
  private final HttpClient client = HttpClient.newHttpClient();

  @AfterEach
  void stop() {
    api.close();
    client.close();
  }

  private HttpResponse<byte[]> get(String target) throws Exception {
    return client.send(request(target).GET().build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  private HttpResponse<String> put(String target, byte[] body) throws Exception {
    return client.send(
        request(target).PUT(HttpRequest.BodyPublishers.ofByteArray(body)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private HttpRequest.Builder request(String target) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + api.port() + target));
  }

  private byte[] save() throws Exception {
    HttpResponse<byte[]> saved = get("/v1/snapshot");
    assertEquals(200, saved.statusCode());
    return saved.body();
  }

  private void store(String key, byte[] value) {
    api.catalog.submit(new Command.KvPut(key, value, 0, OptionalLong.empty()));
  }

  private void storeKeys() {
    store(KEYS);
  }

  private void store(int keys) {
    Random random = new Random(1);
    for (int i = 0; i < keys; i++) {
      byte[] value = new byte[VALUE];
      random.nextBytes(value);
      store("much/" + i, value);
    }
  }

  private static Archive read(byte[] archive) throws IOException {
    return ArchiveReader.read(new ByteArrayInputStream(archive), ArchiveReader.State.IGNORED);
  }

  private static long index(HttpResponse<?> response) {
    return Long.parseLong(response.headers().firstValue("X-Consul-Index").orElseThrow());
  }

  @Test
  void theArchiveContainsTheWholeState() throws Exception {
    storeKeys();
    HttpResponse<byte[]> saved = get("/v1/snapshot");
    assertEquals(200, saved.statusCode());
    assertEquals("application/x-gzip", saved.headers().firstValue("Content-Type").orElseThrow());
    assertEquals("true", saved.headers().firstValue("X-Consul-KnownLeader").orElseThrow());
    assertEquals("0", saved.headers().firstValue("X-Consul-LastContact").orElseThrow());
    Snapshot now = api.catalog.published().snapshot();
    assertEquals(now.index(), index(saved));
    StateStream.Decoder state = new StateStream.Decoder(Parts.NONE);
    Archive read =
        ArchiveReader.read(
            new ByteArrayInputStream(saved.body()),
            (bytes, length) -> state.accept(bytes, 0, length));
    assertEquals(now, state.finish());
    assertEquals(index(saved), read.meta().index());
  }

  @Test
  void aSlowClientGetsTheWholeArchiveAndBlocksNoRequest() throws Exception {
    storeKeys();
    try (Socket slow = api.connect()) {
      String get = "GET /v1/snapshot HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
      slow.getOutputStream().write(get.getBytes(StandardCharsets.US_ASCII));
      assertEquals('H', slow.getInputStream().read());
      assertEquals(200, api.get("/v1/status/leader").statusCode());
      byte[] rest = slow.getInputStream().readAllBytes();
      assertTrue(rest.length > KEYS * VALUE, "only " + rest.length);
      assertTrue(new String(rest, StandardCharsets.ISO_8859_1).endsWith("\r\n0\r\n\r\n"));
    }
  }

  @Test
  void disconnectedClientsDoNotBlockOtherSaves() throws Exception {
    storeKeys();
    for (int i = 0; i < 3 * HttpLimits.SAVES; i++) {
      try (Socket socket = api.connect()) {
        String get = "GET /v1/snapshot HTTP/1.1\r\nHost: x\r\n\r\n";
        socket.getOutputStream().write(get.getBytes(StandardCharsets.US_ASCII));
        assertEquals('H', socket.getInputStream().read());
      }
    }
    HttpResponse<byte[]> saved = get("/v1/snapshot");
    for (int i = 0; i < 1_000 && saved.statusCode() == 429; i++) {
      saved = get("/v1/snapshot");
    }
    read(saved.body());
  }

  @Test
  void tooManySavesAtTheSameTimeAreRefused() throws Exception {
    store(MANY_KEYS);
    Socket[] sockets = new Socket[HttpLimits.SAVES];
    for (int i = 0; i < sockets.length; i++) {
      sockets[i] = api.connect();
      String get = "GET /v1/snapshot HTTP/1.1\r\nHost: x\r\n\r\n";
      sockets[i].getOutputStream().write(get.getBytes(StandardCharsets.US_ASCII));
      assertEquals('H', sockets[i].getInputStream().read());
    }
    assertEquals(429, get("/v1/snapshot").statusCode());
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  @Test
  void withoutALeaderOnlyAStaleSnapshotIsSaved() throws Exception {
    api.catalog.lead("");
    HttpResponse<String> none = api.get("/v1/snapshot");
    assertEquals(500, none.statusCode());
    assertEquals("No cluster leader", none.body());
    assertEquals(200, get("/v1/snapshot?stale").statusCode());
  }

  @Test
  void aSnapshotIsAsCurrentAsOtherReads() throws Exception {
    CompletableFuture<@Nullable Void> current = new CompletableFuture<>();
    api.catalog.current = current;
    CompletableFuture<HttpResponse<byte[]>> saving =
        client.sendAsync(
            request("/v1/snapshot").GET().build(), HttpResponse.BodyHandlers.ofByteArray());
    assertEquals(200, get("/v1/snapshot?stale").statusCode());
    store("a", new byte[] {'1'});
    current.complete(null);
    HttpResponse<byte[]> saved = saving.get(50, TimeUnit.SECONDS);
    assertEquals(api.catalog.published().snapshot().index(), index(saved));
    api.catalog.current =
        CompletableFuture.failedStage(
            new CommandFailure(CommandFailure.Kind.NO_LEADER, "injected by the test"));
    HttpResponse<byte[]> none = get("/v1/snapshot");
    assertEquals(500, none.statusCode());
    assertEquals("No cluster leader", new String(none.body(), StandardCharsets.UTF_8));
  }

  @Test
  void aRestoreRecoversSessionsAndLocksAndWakesTheirQueries() throws Exception {
    String body = "{\"Node\": \"" + RunningApi.NODE + "\", \"TTL\": \"60s\"}";
    String created = api.put("/v1/session/create", body).body();
    String id = created.substring(created.indexOf(':') + 2, created.lastIndexOf('"'));
    assertEquals("true", api.put("/v1/kv/lock?acquire=" + id, "x").body().strip());
    byte[] archive = save();
    assertEquals("true", api.put("/v1/session/destroy/" + id, "").body().strip());
    List<CompletableFuture<HttpResponse<String>>> waiting =
        List.of(waiting("/v1/session/list"), waiting("/v1/session/info/" + id));
    assertTrue(api.catalog.watched.tryAcquire(waiting.size(), 20, TimeUnit.SECONDS));
    assertEquals(200, put("/v1/snapshot", archive).statusCode());
    for (CompletableFuture<HttpResponse<String>> each : waiting) {
      HttpResponse<String> answered = each.get(50, TimeUnit.SECONDS);
      assertContains(answered.body(), id);
      assertEquals(api.catalog.published().snapshot().index(), index(answered));
    }
    assertTrue(api.get("/v1/kv/lock").body().contains(id));
    assertEquals(200, api.put("/v1/session/renew/" + id, "").statusCode());
  }

  @Test
  void anotherDatacenterIsRefused() {
    assertEquals(400, api.get("/v1/snapshot?dc=mars").statusCode());
    assertEquals(200, api.get("/v1/snapshot?dc=home").statusCode());
    HttpResponse<String> post = api.send("POST", "/v1/snapshot", "");
    assertEquals(405, post.statusCode());
    assertEquals("OPTIONS,GET,PUT", post.headers().firstValue("Allow").orElseThrow());
  }

  @Test
  void aRestoreReplacesTheStateAndIndexesIncrease() throws Exception {
    storeKeys();
    store("a", new byte[] {'1'});
    byte[] archive = save();
    store("a", new byte[] {'2'});
    store("b", new byte[] {'1'});
    api.catalog.submit(new Command.KvDeleteTree("much/"));
    long before = api.catalog.published().snapshot().index();
    HttpResponse<String> restored = put("/v1/snapshot", archive);
    assertEquals("", restored.body());
    assertEquals(200, restored.statusCode());
    assertEquals("1", api.get("/v1/kv/a?raw").body());
    assertEquals(404, api.get("/v1/kv/b").statusCode());
    assertEquals(KEYS, api.catalog.published().snapshot().kv().below("much/").size());
    for (String target : List.of("/v1/kv/a", "/v1/kv/b", "/v1/kv/?keys", "/v1/catalog/nodes")) {
      assertTrue(index(api.get(target)) > before, target);
    }
    assertTrue(api.get("/v1/health/service/consul").body().contains(RunningApi.NODE));
  }

  @Test
  void aRestoreWakesBlockingQueries() throws Exception {
    store("a", new byte[] {'1'});
    byte[] archive = save();
    store("a", new byte[] {'2'});
    store("b", new byte[] {'1'});
    List<CompletableFuture<HttpResponse<String>>> waiting =
        List.of(
            waiting("/v1/kv/a"),
            waiting("/v1/kv/b"),
            waiting("/v1/kv/?recurse"),
            waiting("/v1/catalog/services"),
            waiting("/v1/health/service/nothing"));
    assertTrue(api.catalog.watched.tryAcquire(waiting.size(), 20, TimeUnit.SECONDS));
    assertEquals(200, put("/v1/snapshot", archive).statusCode());
    long at = api.catalog.published().snapshot().index();
    for (CompletableFuture<HttpResponse<String>> each : waiting) {
      assertEquals(at, index(each.get(50, TimeUnit.SECONDS)));
    }
    assertTrue(waiting.get(0).join().body().contains("\"MQ==\""));
    assertEquals(404, waiting.get(1).join().statusCode());
  }

  private CompletableFuture<HttpResponse<String>> waiting(String target) {
    char separator = target.contains("?") ? '&' : '?';
    long index = index(api.get(target));
    return api.sendAsync("GET", target + separator + "index=" + index + "&wait=60s", "");
  }

  @Test
  void aDamagedArchiveChangesNothing() throws Exception {
    store("a", new byte[] {'1'});
    byte[] archive = save();
    archive[archive.length / 2] ^= 1;
    store("a", new byte[] {'2'});
    long before = api.catalog.published().snapshot().index();
    HttpResponse<String> refused = put("/v1/snapshot", archive);
    assertEquals(500, refused.statusCode());
    assertTrue(refused.body().startsWith("failed to "), refused.body());
    assertEquals(500, put("/v1/snapshot", new byte[0]).statusCode());
    assertEquals(before, api.catalog.published().snapshot().index(), "no command was submitted");
    assertEquals("2", api.get("/v1/kv/a?raw").body());
  }

  @Test
  void aStateOfANewerFeatureLevelIsRefused() throws Exception {
    ByteArrayOutputStream newer = new ByteArrayOutputStream();
    Snapshot state = Apply.configured(Snapshot.EMPTY, 5, FeatureLevel.SUPPORTED + 1);
    ArchiveWriter.write(state, 1, List.of(), "", newer);
    HttpResponse<String> refused = put("/v1/snapshot", newer.toByteArray());
    assertEquals(500, refused.statusCode());
    assertStartsWith(
        refused.body(), "Raft error when restoring snapshot: the snapshot needs feature");
    assertEquals(null, api.catalog.published().snapshot().restoring());
  }

  @Test
  void aRestoreIsNeverStaleAndNeedsALeader() throws Exception {
    byte[] archive = save();
    HttpResponse<String> stale = put("/v1/snapshot?stale", archive);
    assertEquals(500, stale.statusCode());
    assertEquals("stale not allowed for restore", stale.body());
    api.catalog.failWith(CommandFailure.Kind.NO_LEADER);
    HttpResponse<String> none = put("/v1/snapshot", archive);
    assertEquals(500, none.statusCode());
    assertEquals("No cluster leader", none.body());
  }

  @Test
  void anArchiveBeyondTheLimitIsRefusedByItsAnnouncedLength() throws Exception {
    String head =
        "PUT /v1/snapshot HTTP/1.1\r\nHost: x\r\nContent-Length: "
            + (PendingRestore.MAX_BYTES + 1)
            + "\r\n\r\n";
    String answer = api.exchange(head);
    assertTrue(answer.startsWith("HTTP/1.1 413 "), answer);
    assertEquals(200, put("/v1/snapshot", save()).statusCode());
  }

  @Test
  void aSecondUploadIsRefusedUntilTheFirstEnds() throws Exception {
    byte[] archive = save();
    try (Socket half = api.connect()) {
      String head =
          String.join(
              "\r\n",
              "PUT /v1/snapshot HTTP/1.1",
              "Host: x",
              "Content-Length: 9",
              "Expect: 100-continue",
              "",
              "");
      half.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
      InputStream in = half.getInputStream();
      assertEquals("HTTP/1.1 100", new String(in.readNBytes(12), StandardCharsets.US_ASCII));
      assertEquals(429, put("/v1/snapshot", archive).statusCode());
    }
    int status = 429;
    for (int i = 0; i < 1_000 && status == 429; i++) {
      status = put("/v1/snapshot", archive).statusCode();
    }
    assertEquals(200, status);
    assertEquals(
        api.catalog.published().snapshot().index(),
        api.catalog.published().snapshot().indexOf(new Topic.Nodes()));
  }
}
