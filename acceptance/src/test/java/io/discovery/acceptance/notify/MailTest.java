package io.discovery.acceptance.notify;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Servers;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Failures on a client agent's machine reach a mailbox of Postfix. {@code -Dnotify.hold=30s} is the
 * default hold time.
 */
class MailTest {
  private static final String HOLD = System.getProperty("notify.hold", "3s");

  private static ServerSocket listen(int port) throws IOException {
    return new ServerSocket(port, 10_000, InetAddress.getLoopbackAddress());
  }

  private static void writePuppetRun(Path puppet) throws IOException {
    Files.writeString(
        puppet.resolve("last_run_summary.yaml"),
        """
        version:
          config: 7184b12
        resources:
          total: 9
          changed: 1
        time:
          last_run: 1700000000
        events:
          failure: 0
        """);
    Files.writeString(
        puppet.resolve("changed_resources"),
        "File[/etc/puppet/puppet.conf]\tProfile::Puppetmaster\n");
  }

  @Test
  void aFailureAndItsRecoveryAreOneThread(@TempDir Path puppet) throws IOException {
    assumeTrue(Postfix.canRun(), "Postfix needs root");
    writePuppetRun(puppet);
    int port = Ports.free();
    try (Postfix postfix = new Postfix();
        Servers servers =
            new Servers(
                "notify-mail",
                1,
                1,
                _ ->
                    "\"notify\": {\"contacts\": [\"%s\"], \"hold\": \"%s\", \"smtp\": {\"port\": %d}}"
                        .formatted(Postfix.MAILBOX, HOLD, postfix.port()))) {
      Agent server = servers.start().ready();
      Agent client = servers.client("master1", "\"puppet_state_dir\": \"" + puppet + "\"").ready();
      try (ServerSocket _ = listen(port)) {
        client.drop(
            "puppetmaster.json",
            "{\"service\": {\"name\": \"puppetmaster\", \"port\": %d, \"check\": {\"tcp\": \"127.0.0.1:%1$d\", \"interval\": \"1s\", \"status\": \"passing\"}}}"
                .formatted(port));
        awaitPassing(server, "puppetmaster");
      }
      Mail problem = postfix.await(1);
      assertEquals(
          "[URGENT] puppetmaster: nobody answers, 1 of 1 down (master1)", problem.subject());
      assertContains(
          problem.text(),
          "puppetmaster on master1, since 20",
          "connection refused",
          "discovery why puppetmaster");
      // On a busy machine, the agent may not answer within its second.
      if (problem.text().contains("Puppet  ")) {
        assertContains(
            problem.text(),
            "configuration version 7184b12",
            "it changed the service's File[/etc/puppet/puppet.conf]");
      }
      System.out.println(problem.raw());

      acknowledge(client);
      try (ServerSocket _ = listen(port)) {
        Mail recovery = postfix.await(2);
        assertTrue(
            recovery
                .subject()
                .matches("\\[OK] puppetmaster has recovered after .*s: 1 of 1 answer"),
            recovery.subject());
        assertEquals(problem.header("Message-ID"), recovery.header("References"));
        assertEquals(problem.header("Message-ID"), recovery.header("In-Reply-To"));
        deadMachine(postfix, server, client);
      }
    }
  }

  private static void acknowledge(Agent client) {
    client.command("ack", "puppetmaster", "-reason", "new disk", "-author", "ops").check();
    Eventually.await(
        "the acknowledgement",
        () -> client.command("why", "puppetmaster").run().out(),
        text -> text.matches("(?s).*ack +by ops at \\S+: new disk\n.*"));
  }

  private static void deadMachine(Postfix postfix, Agent server, Agent client) throws IOException {
    client.drop(
        "many.json",
        IntStream.range(0, 19)
            .mapToObj(i -> "{\"name\": \"s" + i + "\"}")
            .collect(Collectors.joining(",", "{\"services\": [", "]}")));
    awaitPassing(server, "s18");
    client.kill();
    Mail dead = postfix.await(3);
    assertEquals(
        "[URGENT] master1 is down; nobody answers for puppetmaster, s0, s1 and 17 more",
        dead.subject());
    client.start();
    Mail back = postfix.await(4);
    assertTrue(back.subject().startsWith("[OK] master1 is back after"), back.subject());
    assertEquals(dead.header("Message-ID"), back.header("References"));

    // It follows every mail that the steps above may have caused.
    Command.Finished test = client.command("notify", "-test").check();
    assertContains(
        test.out(),
        "< 220 mail.example.lan",
        "> RCPT TO:<ops@example.lan>",
        "< 250 2.0.0 Ok: queued",
        "delivered from server1");
    assertTrue(postfix.await(5).subject().startsWith("[TEST]"));
    Command.Finished refused = client.command("notify", "-test", "nobody@example.lan").run();
    assertEquals(1, refused.status());
    assertContains(refused.out(), "< 550 5.1.1", "NOT delivered");
  }

  private static void awaitPassing(Agent agent, String service) {
    Eventually.await(
        service + " passes",
        () -> agent.http().get("/v1/health/service/" + service + "?passing").json().elements(),
        all -> all.size() == 1);
  }

  @Test
  void aMessageThatPostfixRefusesWaitsForTheRepair() throws IOException {
    assumeTrue(Postfix.canRun(), "Postfix needs root");
    try (Postfix postfix = new Postfix();
        FaultyMailServer relay = new FaultyMailServer();
        Agent agent = Agent.server("notify-relay")) {
      String settings =
          "notify: {contacts: [nobody@example.lan, ops@other.example], hold: 1s, smtp: {port: %d}}";
      agent.drop("notify.yaml", settings.formatted(postfix.port()));
      new ExternalService(agent, "db").fail("refused");
      Eventually.awaitText(
          "both refusals", () -> agent.command("notify").run().out(), "550 5.1.1", "554 5.7.1");
      assertEquals(1, agent.http().get("/v1/notify/status").json().get("Waiting").number());
      agent.drop("notify.yaml", settings.formatted(relay.port()));
      Eventually.awaitTrue(
          "an empty outbox",
          () -> agent.http().get("/v1/notify/status").json().get("Waiting").number() == 0);
      assertEquals(
          List.of("nobody@example.lan", "ops@other.example"),
          relay.mails.stream().map(each -> each.header("To")).sorted().toList());
    }
  }

  @Test
  void startTlsVerifiesTheMailServer(@TempDir Path home) throws IOException {
    assumeTrue(Postfix.canRun(), "Postfix needs root");
    try (Postfix postfix = new Postfix()) {
      Files.writeString(
          home.resolve("agent.yaml"),
          "notify: {contacts: %s, smtp: {port: %d, encryption: starttls}}"
              .formatted(Postfix.MAILBOX, postfix.port()));
      Path launcher = Files.createDirectory(home.resolve("bin")).resolve("discovery");
      Path authorities = home.resolve("authorities.pem");
      Files.writeString(
          launcher,
          "#!/bin/sh\nSSL_CERT_FILE=%s exec %s \"$@\"\n"
              .formatted(authorities, Distribution.BUILT.launcher()));
      assertTrue(launcher.toFile().setExecutable(true));
      try (Agent agent =
          Agent.server(
                  new Distribution(home),
                  home,
                  List.of("-config-file=" + home.resolve("agent.yaml")))
              .ready()) {
        Eventually.awaitText("notifications are on", agent::logged, "notifications are on");
        Command.Finished unknown = agent.command("notify", "-test").run();
        assertEquals(1, unknown.status(), unknown.output());
        assertLacks(unknown.out(), "MAIL FROM");
        Files.copy(postfix.certificate(), authorities);
        assertContains(
            agent.command("notify", "-test").text(), "> STARTTLS", "> MAIL FROM", "delivered");
        assertContains(postfix.await(1).header("Received"), "ESMTPS");
      }
    }
  }
}
