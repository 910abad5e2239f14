package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Servers with Puppet's certificates, queried by curl, OpenSSL and the command itself. {@code
 * -Dtls.renewals=20} renews a certificate more often.
 */
class CertificatesTest extends Scenario {
  private static final int SERVERS = 3;
  private static final int RENEWALS = Integer.getInteger("tls.renewals", 2);

  /** Longer timeouts avoid elections on a busy machine; this test is not about elections. */
  private static final int RAFT_MULTIPLIER = 5;

  private final int https = Ports.free();
  private final PuppetAuthority authority;
  private Servers servers;

  CertificatesTest() throws Exception {
    authority = new PuppetAuthority(Distribution.directory("authority"));
  }

  private static String certname(int slot) {
    return "server" + slot + ".example.test";
  }

  private String configuration(int slot) {
    return authority.configuration(certname(slot))
        + """
        ,
        "verify_incoming": true, "verify_outgoing": true, "verify_server_hostname": true,
        "server_certnames": ["%s", "%s", "%s", "admin.example.test"],
        "addresses": {"https": "127.0.0.%d"}
        """
            .formatted(certname(1), certname(2), certname(Math.max(SERVERS, slot)), slot)
            .strip();
  }

  @BeforeAll
  void start() {
    for (int slot = 1; slot <= SERVERS; slot++) {
      authority.issue(certname(slot));
    }
    authority.issue("web.example.test");
    authority.issue("admin.example.test");
    servers =
        closeAtEnd(
            new Servers("tls", SERVERS + 1, SERVERS, this::configuration, "-https-port=" + https)
                .withRaftMultiplier(RAFT_MULTIPLIER));
    servers.formCluster(SERVERS);
  }

  @Test
  @Order(1)
  void standardToolsConnect() {
    assertContains(curl(1, "/v1/status/leader", asWeb()).text(), ":");
    assertNotEquals(0, curl(1, "/v1/status/leader").run().status(), "without a certificate");
    String shown =
        Command.of(
                "openssl",
                "s_client",
                "-connect",
                "127.0.0.1:" + servers.serverPort(),
                "-CAfile",
                authority.file("ca.pem"),
                "-verify_return_error")
            .run()
            .output();
    assertContains(shown, "CN = server1.example.test");
    Command members =
        Distribution.BUILT
            .command("members", "-tls-server-name=" + certname(2))
            .with("CONSUL_HTTP_ADDR", "127.0.0.2:" + https)
            .with("CONSUL_HTTP_SSL", "true")
            .with("CONSUL_CACERT", authority.file("ca.pem"))
            .with("CONSUL_CLIENT_CERT", authority.file("web.example.test.pem"))
            .with("CONSUL_CLIENT_KEY", authority.file("web.example.test.key"));
    assertContains(members.text(), "server3");
  }

  /** Its certificate has the name of a server, which may write everything. */
  @Test
  @Order(2)
  void anotherIntermediateIsRefused() {
    authority.issueByAnotherIntermediate("stranger", "admin.example.test");
    Command.Finished put = curl(1, "/v1/kv/x", as("stranger", "-X", "PUT", "-d", "x")).run();
    assertNotEquals(0, put.status(), put::output);
    // From an address of its own, because the log has one refusal of an address in a minute.
    Command.of(
            "openssl",
            "s_client",
            "-tls1_2",
            "-bind",
            "127.0.0.9:0",
            "-connect",
            "127.0.0.1:" + servers.serverPort(),
            "-cert",
            authority.file("stranger.pem"),
            "-cert_chain",
            authority.file("other.pem"),
            "-key",
            authority.file("stranger.key"))
        .run();
    String why = "was issued by \"Mail CA\", which is not in ca_file";
    Eventually.awaitText(
        "the port of servers refuses it, too", () -> servers.all().getFirst().logged(), why);
  }

  /** Every HTTPS request makes a new TLS handshake; every write is forwarded to the leader. */
  @Test
  @Order(3)
  void noRequestFailsWhileACertificateIsRenewed() throws InterruptedException {
    AtomicBoolean over = new AtomicBoolean();
    AtomicInteger done = new AtomicInteger();
    ConcurrentLinkedQueue<String> failed = new ConcurrentLinkedQueue<>();
    List<Thread> callers = new ArrayList<>();
    for (int slot = 1; slot <= SERVERS; slot++) {
      int at = slot;
      callers.add(
          Thread.ofVirtual()
              .start(() -> {
                while (!over.get()) {
                  Command.Finished put =
                      curl(
                              at,
                              "/v1/kv/load/" + at,
                              as("admin.example.test", "-X", "PUT", "-d", "x"))
                          .run();
                  if (put.status() != 0 || !put.out().equals("true")) {
                    failed.add(put.output());
                  }
                  done.incrementAndGet();
                }
              }));
    }
    try {
      for (int i = 0; i < RENEWALS; i++) {
        int then = done.get();
        int before = renewals(servers.all().getFirst());
        authority.issue(certname(1));
        Eventually.awaitTrue(
            "the new certificate is in effect", () -> renewals(servers.all().getFirst()) > before);
        Eventually.awaitTrue("requests succeed", () -> done.get() > then + SERVERS);
      }
    } finally {
      over.set(true);
    }
    for (Thread each : callers) {
      each.join();
    }
    assertEquals(List.of(), List.copyOf(failed), "of " + done + " calls");
  }

  @Test
  @Order(4)
  void aRevokedServerAndARevokedClientAreDisconnected() throws IOException {
    Agent last = servers.all().getLast();
    authority.revoke(certname(SERVERS));
    authority.revoke("web.example.test");
    Eventually.awaitTrue(
        "the other servers reject the revoked certificate",
        () ->
            servers
                    .all()
                    .getFirst()
                    .logged()
                    .contains("certificate of server3.example.test is revoked")
                && servers.all().get(1).logged().contains("is revoked"));
    Eventually.awaitTrue(
        "a revoked client is refused",
        () -> curl(1, "/v1/status/leader", asWeb()).run().status() != 0);
    Eventually.awaitTrue(
        "the other servers accept writes",
        () -> servers.all().getFirst().http().put("/v1/kv/without", "it").status() == 200);
    assertEquals(404, last.http().get("/v1/kv/without?stale").status());
  }

  /** What the Puppet module does when a name in its list of servers changes. */
  @Test
  @Order(5)
  void aDeadServerIsReplacedUnderAnotherName() throws IOException {
    servers.all().getLast().kill();
    Agent first = servers.all().getFirst();
    Eventually.awaitText(
        "no further server may fail",
        () -> first.http().get("/v1/operator/autopilot/health").body(),
        "\"FailureTolerance\":0");
    for (int i = 0; i < 2; i++) {
      Path file = servers.data(i).resolveSibling("agent.json");
      Files.writeString(file, Files.readString(file).replace(certname(3), certname(4)));
      String output = servers.all().get(i).command("restart", "-safe", "-wait=1s").run().output();
      assertContains(output, "Not restarted within");
    }

    authority.issue(certname(4));
    servers.start();

    Eventually.await(
        "the new server votes in place of the dead one",
        Duration.ofMinutes(5),
        () -> first.http().get("/v1/status/peers").body(),
        voters -> voters.contains("127.0.0.4:") && !voters.contains("127.0.0.3:"));
    first.command("restart", "-safe").check();
  }

  private Command curl(int slot, String path, String... more) {
    List<String> line = new ArrayList<>(List.of("curl", "-sS", "--max-time", "20", "--fail"));
    line.addAll(List.of("--cacert", authority.file("ca.pem")));
    line.addAll(List.of("--resolve", certname(slot) + ":" + https + ":127.0.0." + slot));
    line.addAll(List.of(more));
    line.add("https://" + certname(slot) + ":" + https + path);
    return Command.of(line.toArray(String[]::new));
  }

  private String[] asWeb() {
    return as("web.example.test");
  }

  private String[] as(String certname, String... more) {
    List<String> all = new ArrayList<>(List.of(more));
    all.addAll(List.of("--cert", authority.file(certname + ".pem")));
    all.addAll(List.of("--key", authority.file(certname + ".key")));
    return all.toArray(String[]::new);
  }

  private static int renewals(Agent agent) {
    return agent.logged().split("certificates in effect", -1).length;
  }
}
