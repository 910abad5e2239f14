package io.discovery.agent.routes;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.api.RunningApi;
import io.discovery.api.http.HttpLimits;
import io.discovery.api.http.Route;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Sends every endpoint bodies that no client should send. A new endpoint is tested as soon as the
 * table of routes has its row.
 */
@Timeout(240)
@Tag("slow")
class HostileRequestsTest {
  /** An upload may take any time while it makes progress, which {@link Upload} checks by itself. */
  private static final String RESTORE = "/v1/snapshot";

  private static final int READ_TIMEOUT_MILLIS = 200;
  private static final int ATTEMPTS = 200;
  private static final long HUGE = 1L << 40;

  private static final Pattern LENGTH = Pattern.compile("(?i)\ncontent-length: (\\d+)");

  /** About as many elements as fit into the body of a transaction. */
  private static final int MANY = 100_000;

  private static final int DEEP = 10_000;

  private static final List<String> BODIES =
      List.of(
          "",
          "null",
          "7",
          "\"text\"",
          "[]",
          "{}",
          "[null]",
          "[[]]",
          "{",
          "\u0000\u0001",
          "[1e999999999]",
          "[".repeat(DEEP),
          "{\"a\":".repeat(DEEP),
          "[" + "{},".repeat(MANY) + "{}]",
          "[{\"KV\":null}]",
          "[{\"KV\":{\"Verb\":null,\"Key\":null,\"Value\":null}}]",
          "[{\"KV\":{\"Verb\":\"set\",\"Key\":{},\"Value\":[],\"Flags\":\"x\",\"Index\":{}}}]",
          "[{\"KV\":{\"Verb\":\"lock\",\"Key\":\"a\",\"Session\":7}}]",
          "[{\"Session\":{\"Verb\":\"delete\",\"Session\":{\"ID\":\"a\"}}}]",
          "[{\"Node\":{\"Verb\":\"set\",\"Node\":[]}},{\"Service\":7},{\"Check\":{\"Check\":7}}]",
          "{\"Name\":[],\"ID\":{},\"Port\":\"x\",\"Tags\":{\"a\":1},\"Meta\":[1],\"Check\":7}",
          "{\"Name\":\"a\",\"Port\":-1,\"Weights\":{\"Passing\":1e99},\"Checks\":[null,{}]}",
          "{\"Node\":{},\"Address\":[],\"Service\":[],\"Check\":\"x\",\"Checks\":{\"a\":[]}}",
          "{\"TTL\":{},\"Behavior\":7,\"LockDelay\":\"-9999999999999999999s\",\"Checks\":7}",
          "{\"TTL\":\"1000000000000000000000h\",\"LockDelay\":1e300,\"Node\":\"n1\"}",
          "{\"Key\":\"not base64\",\"Coord\":{\"Vec\":\"x\"},\"Status\":[],\"Output\":{}}",
          "{\"CleanupDeadServers\":7,\"LastContactThreshold\":\"x\",\"MinQuorum\":-1e99}");

  @AutoClose private final RunningApi api = WholeApi.start(RunningApi.ACCESS);

  private static String head(Route row, String rest) {
    String method = row.method().isEmpty() ? "GET" : row.method();
    String path = row.isPrefix() ? row.pattern() + "x" : row.pattern();
    return method + " " + path + " HTTP/1.1\r\nHost: x\r\n" + rest + "\r\n";
  }

  private static void write(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** The head of the answer, and its body if it has an end. */
  private static String answer(Socket socket) throws IOException {
    InputStream in = socket.getInputStream();
    StringBuilder text = new StringBuilder();
    while (text.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      if (next < 0) {
        return text.toString();
      }
      text.append((char) next);
    }
    Matcher length = LENGTH.matcher(text);
    if (length.find()) {
      int bytes = Integer.parseInt(length.group(1));
      text.append(new String(in.readNBytes(bytes), StandardCharsets.ISO_8859_1));
    }
    return text.toString();
  }

  @Test
  void noBodyCausesAnInternalError() throws IOException {
    List<String> wrong = new ArrayList<>();
    for (Route row : api.rows()) {
      for (String body : BODIES) {
        String length = "Connection: close\r\nContent-Length: " + body.length() + "\r\n";
        try (Socket socket = api.connect()) {
          write(socket, head(row, length) + body);
          String answer = answer(socket);
          if (!answer.startsWith("HTTP/1.1 ") || answer.contains("internal error")) {
            String shown = body.substring(0, Math.min(80, body.length()));
            wrong.add(row.method() + " " + row.pattern() + " " + shown + ": " + answer);
          }
        }
      }
    }
    assertEquals(List.of(), wrong);
  }

  @Test
  void aBodyThatIsAnnouncedTooLargeIsAnsweredAtOnce() throws IOException {
    for (Route row : api.rows()) {
      try (Socket socket = api.connect()) {
        write(socket, head(row, "Connection: close\r\nContent-Length: " + HUGE + "\r\n") + "x");
        String answer = answer(socket);
        assertTrue(answer.startsWith("HTTP/1.1 "), row + ": " + answer);
        assertFalse(answer.contains("internal error"), row + ": " + answer);
      }
    }
    assertStatus(200, api.get("/v1/status/leader"));
  }

  @Test
  void anIncompleteBodyEndsTheConnection() throws IOException {
    Map<String, Socket> halfSent = new LinkedHashMap<>();
    try {
      for (Route row : api.rows()) {
        if (!row.pattern().equals(RESTORE)) {
          Socket socket = api.connect();
          write(socket, head(row, "Content-Length: 100\r\n") + "half");
          halfSent.put(row.method() + " " + row.pattern(), socket);
        }
      }
      assertStatus(200, api.get("/v1/status/leader"));
      for (Map.Entry<String, Socket> each : halfSent.entrySet()) {
        assertTrue(isAborted(each.getValue()), each.getKey());
      }
    } finally {
      for (Socket each : halfSent.values()) {
        each.close();
      }
    }
  }

  /**
   * Whether the server closes the connection. Reads all data, and advances the clock while none
   * arrives.
   */
  private boolean isAborted(Socket socket) throws IOException {
    socket.setSoTimeout(READ_TIMEOUT_MILLIS);
    for (int i = 0; i < ATTEMPTS; i++) {
      try {
        if (socket.getInputStream().read(new byte[8 << 10]) < 0) {
          return true;
        }
      } catch (SocketTimeoutException e) {
        api.clock.addAndGet(HttpLimits.REQUEST_TIMEOUT.toNanos() * 2);
      }
    }
    return false;
  }
}
