package io.discovery.acceptance.secrets;

import static io.discovery.fixtures.Texts.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.PuppetAuthority;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** What goes through the site's proxy, which needs a login. Only it knows the outside's names. */
class ProxyTest {
  private static final String LOGIN =
      Base64.getEncoder().encodeToString("u:se/same".getBytes(UTF_8));
  private static final String CONNECTIONS =
      """
      checks: [{name: check, http: 'http://check.test:PORT/check', interval: 10s}]
      git_sync:
        - {name: a, source: 'http://git.test/r'}
        - {name: b, source: 'https://git.test/r'}
      notify:
        heartbeat_url: http://heartbeat.test/beat
        contacts: [chat, pager, forged, inside]
        channels:
          chat: {url: 'http://chat.test/hook'}
          pager: {url: 'https://pager.test/hook'}
          forged: {url: 'https://forged.test/hook'}
          inside: {url: 'http://inside.test:PORT/inside'}
      """;

  private final Set<String> requests = ConcurrentHashMap.newKeySet();
  private final Map<String, TlsServer> servers = new ConcurrentHashMap<>();

  @Test
  void notificationsAndGitUseTheProxyAndChecksDoNot() throws Exception {
    Path home = Distribution.directory("proxy");
    PuppetAuthority authority = new PuppetAuthority(home);
    for (String name : List.of("git.test", "pager.test", "forged.test")) {
      authority.issue(name);
      var context = OutgoingTlsTest.context(authority, name.replace("forged", "git"));
      servers.put(name + ":443", new TlsServer(context, TlsServer.Protocol.REQUEST));
    }
    Path hosts =
        Files.writeString(home.resolve("hosts"), "127.0.0.1 check.test inside.test proxy.test\n");
    try (ServerSocket proxy = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> accept(proxy));
      String url = "http://u:se%2Fsame@proxy.test:" + proxy.getLocalPort();
      Map<String, String> environment =
          Map.of(
              "http_proxy",
              url,
              "https_proxy",
              url,
              "no_proxy",
              "inside.test",
              "SSL_CERT_FILE",
              authority.file("ca.pem"),
              "DISCOVERY_JAVA_OPTS",
              "-Djdk.net.hosts.file=" + hosts);
      try (Agent agent = Agent.server(Distribution.BUILT, home, List.of(), environment).ready()) {
        agent.drop("all.yaml", CONNECTIONS.replace("PORT", "" + proxy.getLocalPort()));
        Eventually.awaitTrue(
            "the heartbeat", () -> requests.contains("http://heartbeat.test/beat"));
        String printed = agent.command("notify", "-test").run().output();
        Set<String> expected =
            Set.of(
                "/check",
                "/inside",
                "http://heartbeat.test/beat",
                "http://chat.test/hook",
                "http://git.test/r/info/refs",
                "git.test:443",
                "pager.test:443",
                "forged.test:443");
        Eventually.await("all requests", () -> requests, all -> all.containsAll(expected));
        Eventually.awaitTrue("Git's request", server("git")::wasTrusted);
        assertEquals(
            List.of(true, false),
            List.of(server("pager").wasTrusted(), server("forged").wasTrusted()),
            printed);
        assertContains(printed, "through the proxy http://proxy.test:");
        assertFalse((printed + agent.logged()).matches("(?s).*(se(/|%2F)same|" + LOGIN + ").*"));
      }
    } finally {
      for (TlsServer each : servers.values()) {
        each.close();
      }
    }
  }

  private TlsServer server(String name) {
    return Objects.requireNonNull(servers.get(name + ".test:443"));
  }

  private void accept(ServerSocket proxy) {
    try {
      while (true) {
        Socket client = proxy.accept();
        Thread.ofVirtual().start(() -> answer(client));
      }
    } catch (IOException e) {
      // The test is over.
    }
  }

  /** A target without a host has come directly, and must not have the login. */
  private void answer(Socket client) {
    try (client) {
      var in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
      List<String> head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
      String target = head.getFirst().split("[ ?]", -1)[1];
      boolean allowed = target.startsWith("/") != head.toString().contains(LOGIN);
      TlsServer server = allowed ? servers.get(target) : null;
      String status = allowed ? "200 OK" : "407 Login\r\nProxy-Authenticate: Basic realm=\"p\"";
      String more = server == null ? "Connection: close\r\nContent-Length: 0\r\n" : "";
      requests.add(allowed ? target : "refused");
      client
          .getOutputStream()
          .write("HTTP/1.1 %s\r\n%s\r\n".formatted(status, more).getBytes(UTF_8));
      if (server != null) {
        try (Socket far = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
          Thread.ofVirtual().start(() -> copy(client, far));
          copy(far, client);
        }
      }
    } catch (IOException e) {
      // The agent has closed the connection.
    }
  }

  private static void copy(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException e) {
      // One side has closed the connection.
    }
  }
}
