package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** The log stream. */
class MonitorEndpointTest {
  private static final System.Logger LOG = System.getLogger("io.discovery.http");

  private static final int TIMEOUT_MILLIS = 50_000;

  @Test
  void aClientReceivesNewLinesAlsoBelowTheAgentsOwnLevel() throws Exception {
    try (RunningApi api = new RunningApi();
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), api.port())) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket
          .getOutputStream()
          .write(
              "GET /v1/agent/monitor?loglevel=debug HTTP/1.1\r\nHost: a\r\n\r\n"
                  .getBytes(StandardCharsets.US_ASCII));
      BufferedReader lines =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      assertEquals("HTTP/1.1 200 OK", lines.readLine());
      String line = lines.readLine();
      while (!line.isEmpty()) {
        line = lines.readLine();
      }
      LOG.log(System.Logger.Level.TRACE, "not this");
      LOG.log(System.Logger.Level.DEBUG, "but this");
      String size = lines.readLine();
      String shown = lines.readLine();
      assertTrue(shown.endsWith("[DEBUG] http: but this"), size + " " + shown);
    }
  }

  @Test
  void anUnknownLevelIsRefused() {
    try (RunningApi api = new RunningApi()) {
      assertStatus(400, api.get("/v1/agent/monitor?loglevel=loud"));
    }
  }
}
