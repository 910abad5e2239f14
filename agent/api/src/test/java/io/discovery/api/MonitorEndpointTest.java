package io.discovery.api;

import static io.discovery.api.Responses.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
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
  void theStreamEndsWithItsToken() throws Exception {
    try (RunningApi api = new RunningApi(RunningApi.DENYING);
        Socket socket = api.connect()) {
      String admin = "11111111-1111-4111-8111-111111111111";
      String reader = "22222222-2222-4222-8222-222222222222";
      String accessor = "33333333-3333-4333-8333-333333333333";
      assertStatus(200, api.put("/v1/acl/bootstrap", "{\"BootstrapSecret\": \"" + admin + "\"}"));
      String token =
          "{'AccessorID': '%s', 'SecretID': '%s', 'Policies': [{'Name': 'global-management'}]}"
              .formatted(accessor, reader);
      assertStatus(200, api.put("/v1/acl/token?token=" + admin, token.replace('\'', '"')));
      String request = "GET /v1/agent/monitor?token=" + reader + " HTTP/1.1\r\nHost: a\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      BufferedReader lines =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      assertEquals("HTTP/1.1 200 OK", lines.readLine());
      assertStatus(200, api.send("DELETE", "/v1/acl/token/" + accessor + "?token=" + admin, ""));
      LOG.log(System.Logger.Level.INFO, "too late");
      // A chunk of the size 0 ends the body.
      List<String> rest = lines.lines().takeWhile(line -> !line.equals("0")).toList();
      assertTrue(rest.contains("ACL not found"), rest::toString);
      assertTrue(rest.stream().noneMatch(line -> line.contains("too late")), rest::toString);
    }
  }

  @Test
  void anUnknownLevelIsRefused() {
    try (RunningApi api = new RunningApi()) {
      assertStatus(400, api.get("/v1/agent/monitor?loglevel=loud"));
    }
  }
}
