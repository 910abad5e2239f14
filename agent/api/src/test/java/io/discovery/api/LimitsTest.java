package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.discovery.api.http.HttpLimits;
import io.discovery.api.json.Json;
import io.discovery.api.model.KvJson;
import io.discovery.catalog.Command;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The resources that a client can use are limited. A client that exceeds a limit is refused or
 * disconnected.
 */
@Timeout(120)
@Tag("slow")
class LimitsTest {
  private static final int END = -1;

  /** Limit of connections for one client in the tests of that limit. */
  private static final int FEW = 8;

  private static final int RETRY_MILLIS = 1_000;
  private static final int ATTEMPTS = 50;

  @AutoClose private final RunningApi api = new RunningApi();

  private static void write(Socket socket, String text) throws IOException {
    OutputStream out = socket.getOutputStream();
    out.write(text.getBytes(StandardCharsets.US_ASCII));
    out.flush();
  }

  private void advance(Duration time) {
    api.clock.addAndGet(time.toNanos());
  }

  /**
   * Advances the clock by that time until the server closes the connection: more than once if the
   * server had not noticed the connection before.
   */
  private void assertAbortedAfter(Duration time, Socket socket) throws IOException {
    socket.setSoTimeout(RETRY_MILLIS);
    for (int i = 0; i < ATTEMPTS; i++) {
      advance(time.plusSeconds(1));
      try {
        assertEquals(END, socket.getInputStream().read());
        return;
      } catch (SocketTimeoutException e) {
        // not yet
      }
    }
    fail("still open");
  }

  /** Which connections are unused for longest depends on the order in which data arrives. */
  private static boolean isAnyClosed(List<Socket> sockets) throws IOException {
    for (int i = 0; i < ATTEMPTS; i++) {
      for (Socket each : sockets) {
        each.setSoTimeout(RETRY_MILLIS);
        try {
          if (each.getInputStream().read() == END) {
            return true;
          }
        } catch (SocketTimeoutException e) {
          // still open
        }
      }
    }
    return false;
  }

  /** Reads a complete answer of {@code /v1/status/leader}. */
  private static void readLeader(Socket socket) throws IOException {
    StringBuilder text = new StringBuilder();
    while (!text.toString().endsWith("\"" + RunningApi.LEADER + "\"")) {
      text.append((char) socket.getInputStream().read());
    }
  }

  @Test
  void anIncompleteHeadEndsTheConnection() throws IOException {
    try (Socket socket = api.connect()) {
      write(socket, "GET /v1/status/leader HTTP/1.1\r\nHost:");
      assertAbortedAfter(HttpLimits.REQUEST_TIMEOUT, socket);
    }
  }

  @Test
  void anIncompleteBodyEndsTheConnection() throws IOException {
    try (Socket socket = api.connect()) {
      write(socket, "PUT /v1/kv/a HTTP/1.1\r\nHost: x\r\nContent-Length: 10\r\n\r\nhalf");
      assertAbortedAfter(HttpLimits.REQUEST_TIMEOUT, socket);
    }
    assertStatus(404, api.get("/v1/kv/a"));
  }

  @Test
  void anIdleConnectionIsClosedAfterItsTimeout() throws IOException {
    try (Socket idle = api.connect();
        Socket halfSent = api.connect()) {
      write(idle, "GET /v1/status/leader HTTP/1.1\r\nHost: x\r\n\r\n");
      readLeader(idle);
      write(halfSent, "GET ");
      // the sweep that closes this connection keeps the idle one
      assertAbortedAfter(HttpLimits.REQUEST_TIMEOUT, halfSent);
      write(idle, "GET /v1/status/leader HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
      String rest = new String(idle.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      assertTrue(rest.startsWith("HTTP/1.1 200 "), rest);
    }
    try (Socket idle = api.connect()) {
      write(idle, "GET /v1/status/leader HTTP/1.1\r\nHost: x\r\n\r\n");
      readLeader(idle);
      assertAbortedAfter(HttpLimits.IDLE, idle);
    }
  }

  @Test
  void aBlockingQueryDoesNotCountAsIdle() throws Exception {
    try (Socket blocked = api.connect();
        Socket halfSent = api.connect()) {
      write(blocked, "GET /v1/kv/a?index=1&wait=60s HTTP/1.1\r\nHost: x\r\n\r\n");
      assertTrue(api.catalog.watched.tryAcquire(50, TimeUnit.SECONDS));
      write(halfSent, "GET ");
      assertAbortedAfter(HttpLimits.IDLE.multipliedBy(2), halfSent);
      byte[] value = {'1'};
      api.catalog.submit(new Command.KvPut("a", value, 0, OptionalLong.empty()));
      assertEquals('H', blocked.getInputStream().read());
    }
  }

  /** A client must not block others with idle connections or incomplete requests. */
  @ParameterizedTest
  @ValueSource(
      strings = {"", "GET /v1/status", "PUT /v1/kv/a HTTP/1.1\r\nContent-Length: 9\r\n\r\n"})
  void unusedConnectionsAreClosedInFavorOfNewOnes(String begin) throws IOException {
    try (RunningApi few = new RunningApi(FEW)) {
      List<Socket> left = new ArrayList<>();
      try {
        for (int i = 0; i < 3 * FEW; i++) {
          Socket socket = few.connect();
          left.add(socket);
          write(socket, begin);
        }
        assertStatus(200, few.get("/v1/status/leader"));
        assertTrue(isAnyClosed(left), "the server closes unused connections");
      } finally {
        for (Socket each : left) {
          each.close();
        }
      }
    }
  }

  @Test
  void aConnectionBeyondTheLimitIsRefusedWithTheReason() throws Exception {
    try (RunningApi few = new RunningApi(FEW)) {
      List<Socket> waiting = new ArrayList<>();
      try {
        for (int i = 0; i < FEW; i++) {
          Socket socket = few.connect();
          waiting.add(socket);
          write(socket, "GET /v1/kv/a?index=1&wait=60s HTTP/1.1\r\nHost: x\r\n\r\n");
          assertTrue(few.catalog.watched.tryAcquire(50, TimeUnit.SECONDS));
        }
        assertStatus(429, few.get("/v1/status/leader"), "limits.http_max_conns_per_client");
        few.catalog.submit(new Command.KvPut("a", new byte[0], 0, OptionalLong.empty()));
        assertEquals('H', waiting.getFirst().getInputStream().read());
        assertStatus(200, few.get("/v1/status/leader"));
      } finally {
        for (Socket each : waiting) {
          each.close();
        }
      }
    }
  }

  @Test
  void aClientThatDoesNotReadIsDisconnected() throws IOException {
    byte[] value = new byte[HttpLimits.KV_BODY];
    for (int i = 0; i < 24; i++) {
      api.catalog.submit(new Command.KvPut("big/" + i, value, 0, OptionalLong.empty()));
    }
    try (Socket stalled = api.connect()) {
      write(stalled, "GET /v1/kv/big?recurse HTTP/1.1\r\nHost: x\r\n\r\n");
      InputStream in = stalled.getInputStream();
      assertEquals('H', in.read());
      // One sweep records the pending bytes, and a later one finds that the client has read none.
      // In between, an answer that another agent forwards may still grow.
      awaitSweep();
      for (int sweeps = 0; sweeps < 3; sweeps++) {
        advance(HttpLimits.STALLED.plusSeconds(1));
        awaitSweep();
      }
      long read = 1L + in.readAllBytes().length;
      assertTrue(read < 24L * HttpLimits.KV_BODY, "the server kept the whole answer: " + read);
    }
  }

  /** Waits for a sweep, with a connection that only a sweep closes. */
  private void awaitSweep() throws IOException {
    try (Socket socket = api.connect()) {
      write(socket, "GET ");
      assertAbortedAfter(HttpLimits.REQUEST_TIMEOUT, socket);
    }
  }

  @Test
  void clientsThatDoNotReadCannotFillTheMemory() throws IOException {
    byte[] value = new byte[HttpLimits.KV_BODY];
    int keys = 2 * HttpLimits.BUFFERED_ANSWER / HttpLimits.KV_BODY;
    for (int i = 0; i < keys; i++) {
      api.catalog.submit(new Command.KvPut("big/" + i, value, 0, OptionalLong.empty()));
    }
    List<Socket> readers = new ArrayList<>();
    try {
      String status = "200";
      while (status.equals("200") && readers.size() < 20) {
        Socket reader = api.connect();
        readers.add(reader);
        write(reader, "GET /v1/kv/big?recurse HTTP/1.1\r\nHost: x\r\n\r\n");
        byte[] head = reader.getInputStream().readNBytes("HTTP/1.1 200".length());
        status = new String(head, StandardCharsets.US_ASCII).substring(9);
      }
      assertEquals("429", status, "after " + readers.size() + " readers");
    } finally {
      for (Socket reader : readers) {
        reader.close();
      }
    }
  }

  @Test
  void anAnswerBeyondTheBufferIsSentCompletely() throws IOException {
    byte[] value = new byte[HttpLimits.KV_BODY];
    int keys = HttpLimits.BUFFERED_ANSWER / value.length + 1;
    for (int i = 0; i < keys; i++) {
      api.catalog.submit(new Command.KvPut("big/" + i, value, 0, OptionalLong.empty()));
    }
    // More answers than may be in progress: each returns its share of the memory.
    for (int i = 0; i < 10; i++) {
      boolean gzip = i == 0;
      URLConnection request =
          URI.create("http://127.0.0.1:" + api.port() + "/v1/kv/big?recurse")
              .toURL()
              .openConnection();
      request.setRequestProperty("Accept-Encoding", gzip ? "gzip" : "identity");
      List<Integer> lengths = new ArrayList<>();
      try (InputStream in = request.getInputStream()) {
        Json.readEach(
            gzip ? new GZIPInputStream(in) : in,
            KvJson.KeyJson.class,
            each -> lengths.add(each.value().length));
      }
      assertEquals(Collections.nCopies(keys, value.length), lengths);
      assertEquals(
          api.catalog.published().snapshot().index(),
          request.getHeaderFieldLong("X-Consul-Index", 0));
    }
  }

  @Test
  void anAnnouncedBodyBeyondTheLimitIsRefusedAtOnce() throws IOException {
    String answer =
        api.exchange("PUT /v1/kv/a HTTP/1.1\r\nHost: x\r\nContent-Length: 600000\r\n\r\n");
    assertTrue(answer.startsWith("HTTP/1.1 413 "), answer);
    assertContains(answer, "600000 bytes) too large, max size: 524288 bytes");
  }

  @Test
  void manyIncompleteBodiesDoNotBlockACompleteOne() throws IOException {
    String half = "x".repeat(HttpLimits.KV_BODY - 1);
    String head = "PUT /v1/kv/a HTTP/1.1\r\nHost: x\r\nContent-Length: " + HttpLimits.KV_BODY;
    List<Socket> halfSent = new ArrayList<>();
    try {
      for (int bytes = 0; bytes <= HttpLimits.BODIES_IN_FLIGHT; bytes += half.length()) {
        Socket socket = api.connect();
        halfSent.add(socket);
        write(socket, head + "\r\n\r\n" + half);
      }
      assertEquals("true", api.put("/v1/kv/b", half).body());
      byte[] first = halfSent.getFirst().getInputStream().readNBytes("HTTP/1.1 429".length());
      assertEquals("HTTP/1.1 429", new String(first, StandardCharsets.US_ASCII));
    } finally {
      for (Socket each : halfSent) {
        each.close();
      }
    }
  }

  @Test
  void aBodyOfUnknownLengthIsRefusedAtTheLimit() throws IOException {
    String chunk = "10000\r\n" + "x".repeat(0x10000) + "\r\n";
    String answer =
        api.exchange(
            "PUT /v1/kv/a HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n"
                + chunk.repeat(9));
    assertTrue(answer.startsWith("HTTP/1.1 413 "), answer);
  }

  @Test
  void aValueOfTheLargestSizeIsStored() {
    assertEquals("true", api.put("/v1/kv/a", "x".repeat(HttpLimits.KV_BODY)).body());
    assertEquals(HttpLimits.KV_BODY, api.get("/v1/kv/a?raw").body().length());
  }

  @Test
  void aRegistrationBeyondTheLimitIsRefused() {
    String body = "{\"Name\":\"" + "x".repeat(HttpLimits.BODY) + "\"}";
    assertStatus(413, api.put("/v1/agent/service/register", body));
  }

  @Test
  void longLinesAndManyHeadersAreRefused() throws IOException {
    String line =
        "GET /v1/kv/" + "k".repeat(HttpLimits.REQUEST_LINE) + " HTTP/1.1\r\nHost: x\r\n\r\n";
    assertEquals("414", status(api.exchange(line)));
    String header =
        "GET / HTTP/1.1\r\nHost: x\r\nX: " + "h".repeat(HttpLimits.HEADERS) + "\r\n\r\n";
    assertEquals("431", status(api.exchange(header)));
    assertEquals("400", status(api.exchange("nonsense\r\n\r\n")));
  }

  private static String status(String answer) {
    return answer.split(" ", 3)[1];
  }

  @Test
  void manyParametersAreRefused() {
    assertStatus(400, api.get("/v1/catalog/nodes?a" + "&a".repeat(HttpLimits.MAX_PARAMETERS)));
  }
}
