package io.discovery.acceptance.notify;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Servers;
import io.discovery.acceptance.notify.Receiver.Reply;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A fault that an operator can repair loses no message, and a lost message is counted. */
@Tag("release")
class LostMessagesTest {
  /** RFC 4954, sections 4 and 6, and refusals of this client or its sender. */
  private static final List<String> REFUSALS =
      List.of(
          "AUTH 500 5.5.6 line too long",
          "AUTH 501 5.5.2 cannot decode $line",
          "AUTH 503 5.5.1 not enabled",
          "AUTH 504 5.5.4 unknown mechanism",
          "AUTH 534 5.7.9 mechanism too weak",
          "AUTH 535 5.7.8 invalid credentials",
          "AUTH 538 5.7.11 encryption required",
          "greeting 554 no service",
          "MAIL 553 5.7.1 sender not owned by user",
          "RCPT 530 5.7.0 authentication required",
          "RCPT 550 relay not permitted",
          "RCPT 550 5.1.0 sender address rejected");

  private static String addresses(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> "ops" + i + "@example.lan")
        .collect(Collectors.joining(", "));
  }

  @Test
  void aMailThatIsRefusedBecauseOfItsLoginOrSenderIsRepeated() throws IOException {
    try (FaultyMailServer smtp = new FaultyMailServer();
        Agent agent = Agent.server("notify-login")) {
      smtp.refusals.addAll(REFUSALS);
      agent.drop(
          "notify.yaml",
          "notify: {contacts: [%s], hold: 1s, smtp: {port: %d, username: u, password: s3cr3t}}"
              .formatted(addresses(3), smtp.port()));
      new ExternalService(agent, "db").fail("refused");
      Eventually.awaitTrue(
          "three mails", () -> smtp.mails.size() == 3 || agent.logged().contains("is lost"));
      assertEquals(3, smtp.mails.size(), agent.logged());
      assertTrue(smtp.refusals.isEmpty());
      assertContains(agent.logged(), "cannot decode AUTH PLAIN <hidden>");
      assertLacks(agent.logged(), smtp.logins.getFirst());
    }
  }

  @Test
  void aWebhookDoesNotWaitForASilentMailServer() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Receiver hooks = new Receiver();
        Agent agent = Agent.server("notify-silent")) {
      agent.drop(
          "notify.yaml",
          "notify: {contacts: [%s, chat], hold: 1s, smtp: {port: %d}, channels: {chat: {url: '%s'}}}"
              .formatted(addresses(8), silent.getLocalPort(), hooks.url("/chat")));
      new ExternalService(agent, "db").fail("refused");
      hooks.await("/chat", 1);
      // The attempts of the mails end after 30 s, and are logged then.
      String log = Eventually.awaitText("the delivery", agent::logged, " delivered con");
      assertLacks(log, "not delivered yet");
    }
  }

  @Test
  void aMessageWaitsForItsChannelAndARefusedOneIsCountedWhenItsRecoveryOvertakesIt()
      throws IOException {
    try (Receiver hooks = new Receiver();
        Agent agent = Agent.server("notify-channel")) {
      agent.drop("notify.yaml", "notify: {hold: 1s}");
      ExternalService db = new ExternalService(agent, "db", "chat");
      db.fail("refused");
      Eventually.awaitTrue("the failure", () -> agent.logged().contains("no channel of that name"));
      assertLacks(agent.logged(), "is lost");
      hooks.answer(
          "/chat",
          it ->
              it.body().contains("[OK]") ? Reply.OK : new Reply(400, Map.of(), "invalid_payload"));
      agent.drop(
          "notify.yaml",
          "notify: {hold: 1s, channels: {chat: {url: '%s'}}}".formatted(hooks.url("/chat")));
      assertContains(hooks.await("/chat", 1).getFirst().body(), "db: nobody answers");
      db.recover();
      Eventually.awaitText(
          "the count",
          () -> agent.http().get("/v1/agent/metrics?format=prometheus").body(),
          "discovery_notify_lost_total 1\n");
    }
  }

  @Test
  void aPageThatIsRefusedForItsKeyIsSentWhenTheKeyIsCorrected() throws IOException {
    try (Receiver hooks = new Receiver();
        Agent agent = Agent.server("notify-key")) {
      String right = "a".repeat(32);
      hooks.answer("/", it -> it.body().contains(right) ? Reply.OK : new Reply(400, Map.of(), ""));
      String settings =
          "notify: {contacts: a, hold: 1s, channels: {a: {url: '%s', format: pagerduty,"
              + " routing_key: %s}}}";
      agent.drop("notify.yaml", settings.formatted(hooks.url("/"), "b".repeat(32)));
      new ExternalService(agent, "db").fail("refused");
      awaitFailing(agent, "a");
      agent.drop("notify.yaml", settings.formatted(hooks.url("/"), right));
      awaitFailing(agent);
      assertEquals(right, hooks.requests("/").getLast().json().get("routing_key").text());
      assertLacks(agent.logged(), "is lost");
    }
  }

  private static void awaitFailing(Agent agent, String... contacts) {
    Eventually.awaitEqual(
        List.of(contacts),
        () -> agent.http().get("/v1/notify/status").json().get("Failures").texts("Contact"));
  }

  @Test
  void aFailureIsShownUntilATestReachesTheContactOrItIsRemoved() throws IOException {
    try (Receiver hooks = new Receiver();
        Agent agent = Agent.server("notify-shown")) {
      // With the pause, no repeated message ends a failure; a test message is accepted.
      Reply refusal = new Reply(400, Map.of("Retry-After", "3600"), "");
      hooks.answer("/", it -> it.body().contains("[TEST]") ? Reply.OK : refusal);
      String channel = "{url: '" + hooks.url("/") + "'}";
      String rest = "hold: 1s, channels: {a: %s, b: %1$s, c: %1$s}}".formatted(channel);
      agent.drop("notify.yaml", "notify: {contacts: [a, b], " + rest);
      ExternalService db = new ExternalService(agent, "db", "c");
      db.fail("refused");
      hooks.await("/", 3);
      db.recover();
      Eventually.awaitTrue(
          "three recoveries",
          () -> hooks.requests("/").stream().filter(it -> it.body().contains("[OK]")).count() >= 3);
      awaitFailing(agent, "a", "b", "c");
      agent.drop("notify.yaml", "notify: {contacts: [a], " + rest);
      awaitFailing(agent, "a", "c");
      // The change of the settings has the messages repeated, and a late refusal counts again.
      Eventually.awaitTrue(
          "the end of the failure of a",
          () -> {
            agent.command("notify", "-test").check();
            return agent.http().get("/v1/notify/status").json().get("Failures").elements().size()
                == 1;
          });
      awaitFailing(agent, "c");
    }
  }

  @Test
  void aMessageThatAFullOutboxDropsIsLogged() throws IOException {
    try (Agent agent = Agent.server("notify-full")) {
      agent.drop("notify.yaml", "notify: {hold: 1s}");
      for (int i = 0; i < 1002; i++) {
        new ExternalService(agent, "s" + i, "absent").set("n" + i % 50, "critical", "");
      }
      Eventually.await(
          "two lost messages",
          Duration.ofMinutes(5),
          () -> agent.http().get("/v1/agent/metrics?format=prometheus").body(),
          text -> text.contains("discovery_notify_lost_total 2\n"));
      assertEquals(
          2,
          agent
              .logged()
              .lines()
              .filter(each -> each.matches(".*is lost contact=absent.*more than 1000 messages.*"))
              .count());
    }
  }

  private static String onlyOnThird(int slot, Receiver hooks) {
    return slot < 3
        ? "\"log_level\": \"info\""
        : """
        "notify": {"contacts": "chat", "hold": "1s", "channels": {"chat": {"url": "%s"}}}
        """
            .formatted(hooks.url("/"));
  }

  @Test
  void aFollowerReportsThatTheLeaderSendsNothing() throws IOException {
    try (Receiver hooks = new Receiver();
        Servers servers = new Servers("notify-mute", 3, 2, slot -> onlyOnThird(slot, hooks))) {
      servers.start();
      servers.start().ready();
      // The only server with settings joins a cluster that has a leader.
      Agent follower = servers.start().ready();
      Eventually.awaitTrue(
          "the registration",
          () -> {
            new ExternalService(follower, "db").fail("refused");
            return true;
          });
      Eventually.awaitTrue(
          "a message that names the failure",
          () -> hooks.requests("/").stream().anyMatch(each -> each.body().contains("db: nobody")));
    }
  }
}
