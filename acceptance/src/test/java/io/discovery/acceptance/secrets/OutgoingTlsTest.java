package io.discovery.acceptance.secrets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.PuppetAuthority;
import io.discovery.acceptance.secrets.TlsServer.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Each kind of outgoing TLS connection meets a certificate with a wrong name, one of an unknown
 * authority, an expired one, and the right one. Only the right one gets a request. Agents of one
 * datacenter verify each other with the same code as two datacenters; {@code TlsTest} has their
 * names.
 */
class OutgoingTlsTest {
  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
  private static final String RIGHT = "the right certificate";

  private static final Pattern SETS_UP_TLS =
      Pattern.compile(
          "\\.setSsl\\(|SSLContext\\.getInstance|setSSLSocketFactory|HttpsConnections\\.open"
              + "|HostAuthorities\\.of|use_ssl");

  /** The files that set up the connections of this test, and those of the agent's own ports. */
  private static final Set<String> WALKED =
      Set.of(
          "Certificates.java",
          "Connection.java",
          "ConsulAgents.java",
          "Credentials.java",
          "Dialer.java",
          "HttpConnections.java",
          "HttpOptions.java",
          "HttpSender.java",
          "Mailer.java",
          "RevocationSource.java",
          "TcpRunner.java",
          "tls.rb");

  /** The right one is the last, because a client with a list of addresses stays with it. */
  private final Map<String, SSLContext> certificates = new LinkedHashMap<>();

  private final Map<String, TlsServer> servers = new LinkedHashMap<>();

  @AfterEach
  void close() throws IOException {
    for (TlsServer each : servers.values()) {
      each.close();
    }
  }

  @Test
  void everyFileThatSetsUpTlsIsKnownToThisTest() throws IOException {
    Set<String> found = new TreeSet<>();
    for (String part : List.of("agent", "puppet-module", "hiera-backend", "facter-plugin")) {
      try (Stream<Path> files = Files.walk(PROJECT.resolve(part))) {
        for (Path each : files.filter(OutgoingTlsTest::isShipped).toList()) {
          if (SETS_UP_TLS.matcher(Files.readString(each)).find()) {
            found.add(String.valueOf(each.getFileName()));
          }
        }
      }
    }
    found.removeAll(WALKED);
    assertEquals(Set.of(), found, "add its connections to this test, and its name to WALKED");
  }

  private static boolean isShipped(Path file) {
    String path = PROJECT.relativize(file).toString();
    return path.matches("agent/.*/src/main/.*\\.(java|rb)|[^/]+/lib/.*\\.rb");
  }

  @Test
  void onlyAServerWithTheRightCertificateGetsARequest() throws Exception {
    Path home = Distribution.directory("outgoing-tls");
    PuppetAuthority authority = issueCertificates(home);
    String ca = authority.file("ca.pem");
    Path file = Files.writeString(home.resolve("agent.json"), configuration(authority));
    try (Agent agent =
        Agent.server(
                Distribution.BUILT,
                home,
                List.of("-config-file=" + file),
                Map.of("SSL_CERT_FILE", ca))
            .ready()) {
      agent.drop("connections.json", connections(ca));
      sendMails(agent, "starttls", Protocol.STARTTLS);
      sendMails(agent, "tls", Protocol.SMTPS);
      notifyChannels(agent);
      runCommands(agent, ca);
      String ofModules = runModules(home, ca);
      Eventually.await(
          "every connection is tried; the modules say: " + ofModules, this::untried, List::isEmpty);
    }
    assertEquals(
        servers.keySet().stream().filter(name -> name.endsWith(RIGHT)).toList(),
        servers.entrySet().stream()
            .filter(each -> each.getValue().wasTrusted())
            .map(Map.Entry::getKey)
            .toList());
  }

  private List<String> untried() {
    return servers.entrySet().stream()
        .filter(it ->
            it.getKey().endsWith(RIGHT) ? !it.getValue().wasTrusted() : !it.getValue().wasTried())
        .map(Map.Entry::getKey)
        .toList();
  }

  private PuppetAuthority issueCertificates(Path home)
      throws IOException, GeneralSecurityException {
    PuppetAuthority known = new PuppetAuthority(Files.createDirectory(home.resolve("known")));
    PuppetAuthority unknown = new PuppetAuthority(Files.createDirectory(home.resolve("unknown")));
    known.issue("nodea");
    known.issue("localhost");
    known.issueExpired("expired", "localhost");
    unknown.issue("localhost");
    certificates.put("a wrong name", context(known, "nodea"));
    certificates.put("an unknown authority", context(unknown, "localhost"));
    certificates.put("an expired certificate", context(known, "expired"));
    certificates.put(RIGHT, context(known, "localhost"));
    return known;
  }

  static SSLContext context(PuppetAuthority authority, String name)
      throws IOException, GeneralSecurityException {
    String files = authority.file(name);
    List<String> line = new ArrayList<>(List.of("openssl", "pkcs12", "-export"));
    line.addAll(List.of("-in", files + ".pem", "-inkey", files + ".key", "-out", files + ".p12"));
    line.addAll(List.of("-passout", "pass:" + TlsServer.PASSWORD));
    Command.of(line.toArray(String[]::new)).check();
    return TlsServer.context(Path.of(files + ".p12"));
  }

  /** Starts a server with each certificate for one kind of connection. */
  private List<TlsServer> serve(String connection, Protocol protocol) {
    List<TlsServer> started = new ArrayList<>();
    certificates.forEach((name, context) -> {
      started.add(new TlsServer(context, protocol));
      servers.put(connection + " with " + name, started.getLast());
    });
    return started;
  }

  /** A copy of the text for each certificate, with its server's port in place of {@code PORT}. */
  private String each(String connection, String text) {
    Protocol protocol =
        switch (connection) {
          case "TCP check" -> Protocol.HANDSHAKE;
          case "datacenter" -> Protocol.DATACENTER;
          default -> Protocol.REQUEST;
        };
    return serve(connection, protocol).stream()
        .map(server -> text.replace("PORT", "" + server.port()))
        .collect(Collectors.joining(","));
  }

  private String configuration(PuppetAuthority authority) {
    return """
    {%s, "verify_outgoing": true, "verify_server_hostname": true, "server_certnames": ["nodea"],
     "crl_url": [%s]}
    """
        .formatted(
            authority.configuration("nodea"), each("crl_url", "\"https://localhost:PORT/\""));
  }

  private String connections(String ca) {
    String check = "{'name': 'cPORT', 'interval': '10s', %s}";
    String https = "'https://localhost:PORT/'";
    String json =
        """
        {'service': {'name': 'web', 'checks': [%s, %s, %s, %s]},
         'external_services': [{'name': 'far', 'node': 'appliance', 'checks': [%s]}],
         'watches': [%s], 'git_sync': [%s], 'datacenters': [%s],
         'consul_mirror': {'addresses': [%s], 'token': 'token', 'ca_file': '%s'}}
        """
            .formatted(
                each("HTTP check", check.formatted("'http': " + https)),
                each("TCP check", check.formatted("'tcp': 'localhost:PORT', 'tcp_use_tls': true")),
                each(
                    "gRPC check",
                    check.formatted("'grpc': 'localhost:PORT', 'grpc_use_tls': true")),
                each("HTTP/2 check", check.formatted("'h2ping': 'localhost:PORT'")),
                each("external check", check.formatted("'http': " + https)),
                each(
                    "watch",
                    "{'type': 'checks', 'handler_type': 'http', 'http_handler_config': {'path': %s}}"
                        .formatted(https)),
                each("Git", "{'name': 'gPORT', 'source': " + https + "}"),
                each("datacenter", "{'name': 'dPORT', 'servers': ['localhost:PORT']}"),
                each("consul_mirror", https),
                ca);
    return json.replace('\'', '"');
  }

  private void sendMails(Agent agent, String encryption, Protocol protocol) {
    for (TlsServer server : serve("mail by " + encryption, protocol)) {
      agent.drop(
          "notify.yaml",
          """
          notify:
            smtp: {host: localhost, port: %d, encryption: %s, username: user, password: password}
          """
              .formatted(server.port(), encryption));
      sendTest(agent, "ops@example.test", server);
    }
  }

  private void notifyChannels(Agent agent) {
    for (TlsServer server : serve("channel", Protocol.REQUEST)) {
      agent.drop(
          "notify.yaml",
          "notify: {channels: {chat: {url: 'https://localhost:%d/'}}}".formatted(server.port()));
      sendTest(agent, "chat", server);
    }
  }

  private static void sendTest(Agent agent, String contact, TlsServer server) {
    Eventually.awaitTrue(
        "a test message to port " + server.port(),
        () -> {
          var _ = agent.http().put("/v1/notify/test?contact=" + contact, "");
          return server.wasTried();
        });
  }

  private void runCommands(Agent agent, String ca) {
    for (TlsServer server : serve("command", Protocol.REQUEST)) {
      String address = "-http-addr=https://localhost:" + server.port();
      var _ = agent.command("members", address, "-ca-file=" + ca, "-token=token").run();
    }
    for (TlsServer server : serve("import", Protocol.REQUEST)) {
      String from = "-from=https://localhost:" + server.port();
      var _ = agent.command("import", "consul", from, "-consul-ca-file=" + ca, "-dry-run").run();
    }
  }

  private String runModules(Path home, String ca) {
    return Command.of(
            "ruby",
            "src/test/resources/secrets/modules.rb",
            PROJECT.toString(),
            home.resolve("puppet").toString(),
            ca,
            each("discovery::endpoints", "PORT"),
            each("discovery_hiera", "PORT"),
            each("discovery_key_value", "PORT"))
        .with("LC_ALL", "C.UTF-8")
        .check()
        .output();
  }
}
