package io.discovery.acceptance.notify;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/**
 * Mail servers that fail, and the other channels. {@code -Dnotify.attempts=15} fails for ten
 * minutes.
 */
class DeliveryTest {
  private static final int ATTEMPTS = Integer.getInteger("notify.attempts", 2);

  @Test
  void aFailureIsShownAndRepeatedUntilItIsRepaired() throws IOException {
    try (FaultyMailServer smtp = new FaultyMailServer();
        Agent agent = Agent.server("notify-faults")) {
      smtp.recipientReply = "451 try again later";
      agent.drop(
          "notify.yaml",
          "notify: {contacts: ops@example.lan, hold: 1s, smtp: {port: %d, username: u, password: s3cr3t}}"
              .formatted(smtp.port()));
      new ExternalService(agent, "db").fail("refused");
      Eventually.await(
          "some attempts",
          Duration.ofMinutes(2L + ATTEMPTS),
          smtp.recipients::get,
          count -> count >= ATTEMPTS);
      Instant repaired = Instant.now();
      smtp.recipientReply = "250 ok";
      Eventually.awaitTrue(
          "an empty outbox",
          () -> agent.http().get("/v1/notify/status").json().get("Waiting").number() == 0);
      assertEquals(1, smtp.mails.size());
      Instant written =
          ZonedDateTime.parse(
                  smtp.mails.getFirst().header("Date"), DateTimeFormatter.RFC_1123_DATE_TIME)
              .toInstant();
      assertTrue(
          written.isBefore(repaired.minusSeconds(1)), written + " is not the time of the event");
      assertEquals(
          "\0u\0s3cr3t",
          new String(Base64.getDecoder().decode(smtp.logins.getFirst()), StandardCharsets.UTF_8));
      String dialogue = agent.command("notify", "-test").text();
      assertContains(dialogue, "> AUTH PLAIN (hidden)\n< 235");

      smtp.recipientReply = "550 no such user";
      new ExternalService(agent, "web").fail("refused");
      Eventually.await(
          "the refusal",
          () -> agent.command("why", "web").run().out(),
          text -> text.matches("(?s).*do not reach ops@example.lan.*550 no such user.*"));
      assertTrue(
          agent.logged().matches("(?s).*will be repeated.*550 no such user.*"), agent.logged());
      assertContains(
          agent.http().get("/v1/agent/metrics?format=prometheus").body(),
          "discovery_notify_failing{contact=\"ops@example.lan\"} 1");
      smtp.recipientReply = "250 ok";
      Eventually.awaitTrue(
          "the refused mail", () -> smtp.mails.getLast().subject().contains("web: nobody answers"));
      assertFalse((dialogue + agent.logged()).contains(smtp.logins.getFirst()));
      assertLacks(agent.logged(), "s3cr3t");
    }
  }

  @Test
  void textFromUsersStaysTextInEveryChannel() throws IOException {
    Map<String, String> received = new ConcurrentHashMap<>();
    HttpServer hooks =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    hooks.createContext(
        "/",
        exchange -> {
          received.put(
              exchange.getRequestURI().getPath(),
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    hooks.start();
    Path file = Distribution.directory("notify-program").resolve("input");
    try (FaultyMailServer smtp = new FaultyMailServer();
        Agent agent = Agent.server("notify-text")) {
      agent.drop(
          "notify.yaml",
          """
          notify:
            contacts: [chat, alerts, pager]
            hold: 1s
            smtp: {port: %d}
            channels:
              chat: {url: "http://127.0.0.1:%d/chat", format: slack}
              alerts: {url: "http://127.0.0.1:%2$d/alerts", format: alertmanager}
              pager: {args: [/bin/sh, -c, 'cat > $0.new && mv $0.new $0', "%s"]}
          """
              .formatted(smtp.port(), hooks.getAddress().getPort(), file));
      new ExternalService(agent, "<b>\\u2028Bcc: b@example.lan", "dba@example.lan,x\\r\\nDATA")
          .fail("<!channel> ```{{since}} $(id)\\r\\n.\\r\\nSubject: forged \\u00e4");
      Eventually.awaitTrue(
          "all channels",
          () -> received.size() == 2 && Files.exists(file) && !smtp.mails.isEmpty());

      Mail mail = smtp.mails.getFirst();
      assertEquals(List.of("dba@example.lan", ""), List.of(mail.header("To"), mail.header("Bcc")));
      assertTrue(
          mail.subject().startsWith("[URGENT] <b> Bcc: b@example.lan: nobody answers"), mail.raw());
      assertTrue(mail.header("Content-Type").startsWith("text/plain"), mail.raw());
      String quoted = "    | <!channel> ```{{since}} $(id)\n    | .\n    | Subject: forged ä\n";
      assertTrue(mail.text().contains(quoted), mail.raw());
      assertContains(Json.of(Files.readString(file)).get("Text").text(), quoted);
      assertContains(
          Json.of(received.getOrDefault("/chat", "")).get("text").text(), "&lt;!channel&gt; '''");
      Json alert = Json.of(received.getOrDefault("/alerts", "")).get(0);
      assertEquals("urgent", alert.get("labels").get("severity").text());
      assertContains(alert.get("annotations").get("description").text(), quoted);
    } finally {
      hooks.stop(0);
    }
  }
}
