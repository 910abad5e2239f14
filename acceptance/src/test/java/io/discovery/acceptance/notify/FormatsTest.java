package io.discovery.acceptance.notify;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Json;
import io.discovery.acceptance.notify.Receiver.Reply;
import io.discovery.acceptance.notify.Receiver.Request;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** Hosted services cannot run in a test, so these receivers apply their published rules. */
class FormatsTest {
  private static final String ROUTING_KEY = "s3cr3t00000000000000000000000001";

  /** Fails three instances with outputs that grow when they are escaped or encoded. */
  private static void failVerbosely(Agent agent) throws IOException {
    String output = ("@channel [a](b) " + "&€".repeat(190) + "\\n").repeat(10);
    for (String node : List.of("db1", "db2", "db3")) {
      new ExternalService(agent, "db").set(node, "critical", output);
    }
  }

  private static void configure(Agent agent, String channel) {
    agent.drop(
        "notify.yaml", "notify: {contacts: c, hold: 1s, channels: {c: {%s}}}".formatted(channel));
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  @Test
  void aSlackMessageIsOneCodeBlockThatIsNotSplit() throws IOException {
    try (Receiver slack = new Receiver();
        Agent agent = Agent.server("notify-slack")) {
      failVerbosely(agent);
      configure(agent, "url: '%s', format: slack".formatted(slack.url("/hook")));
      String text = slack.await("/hook", 1).getFirst().json().get("text").text();
      assertTrue(bytes(text) > 3900 && bytes(text) <= 4000, bytes(text) + " bytes");
      assertTrue(text.matches("```\n\\[URGENT] db: [^`]*discovery ack db [^`]*```"), text);
      assertFalse(text.replace("&amp;", "").contains("&"), text);

      slack.answer("/hook", _ -> new Reply(200, Map.of(), "{\"ok\":false,\"error\":\"x\"}"));
      assertEquals(1, agent.command("notify", "-test").run().status());
    }
  }

  @Test
  void teamsGetsAnAdaptiveCardWithoutMarkdown() throws IOException {
    try (Receiver teams = new Receiver();
        Agent agent = Agent.server("notify-teams")) {
      // Teams' connectors report their rate limit with the status 200.
      teams.answer(
          "/hook",
          _ ->
              teams.requests("/hook").isEmpty()
                  ? new Reply(200, Map.of(), "Microsoft Teams endpoint returned HTTP error 429")
                  : new Reply(202, Map.of(), ""));
      failVerbosely(agent);
      configure(agent, "url: '%s', format: teams".formatted(teams.url("/hook")));
      Request request = teams.await("/hook", 2).getLast();
      assertTrue(bytes(request.body()) <= 20_000, bytes(request.body()) + " bytes");
      assertEquals("message", request.json().get("type").text());
      Json attachment = request.json().get("attachments").get(0);
      assertEquals("application/vnd.microsoft.card.adaptive", attachment.get("contentType").text());
      Json card = attachment.get("content");
      assertEquals("AdaptiveCard", card.get("type").text());
      assertEquals("1.2", card.get("version").text());
      StringBuilder text = new StringBuilder();
      for (Json block : card.get("body").elements()) {
        assertEquals("RichTextBlock", block.get("type").text());
        assertEquals("TextRun", block.get("inlines").get(0).get("type").text());
        text.append(block.get("inlines").get(0).get("text").text()).append('\n');
      }
      assertTrue(
          text.toString().matches("(?s)\\[URGENT] db: .*@channel \\[a].*discovery ack db .*"),
          text.toString());
    }
  }

  /** Events API v2: the severities of the open alerts by their key. */
  private static Reply enqueue(Map<String, String> open, Json event) {
    String key = event.get("dedup_key").text();
    assertEquals(ROUTING_KEY, event.get("routing_key").text());
    assertTrue(key.length() <= 255, key);
    if (event.get("event_action").text().equals("resolve")) {
      open.remove(key);
    } else {
      Json payload = event.get("payload");
      assertEquals("trigger", event.get("event_action").text());
      assertTrue(payload.get("summary").text().matches("\\[\\w+] .{1,1000}"));
      assertFalse(payload.get("source").text().isEmpty());
      assertTrue(Instant.parse(payload.get("timestamp").text()).isBefore(Instant.now()));
      // A trigger of an open alert only adds an entry to its log.
      open.putIfAbsent(key, payload.get("severity").text());
    }
    return new Reply(202, Map.of(), "{\"status\":\"success\"}");
  }

  private static void awaitOpen(Map<String, String> open, String... severities) {
    Eventually.awaitEqual(List.of(severities), () -> List.copyOf(open.values()));
  }

  @Test
  void pagerDutyHasAnAlertOfThePresentSeverityUntilTheRecovery() throws IOException {
    Map<String, String> open = new ConcurrentHashMap<>();
    try (Receiver pagerDuty = new Receiver();
        Agent agent = Agent.server("notify-pagerduty")) {
      pagerDuty.answer("/v2/enqueue", request -> enqueue(open, request.json()));
      configure(
          agent,
          "url: '%s', format: pagerduty, routing_key: %s"
              .formatted(pagerDuty.url("/v2/enqueue"), ROUTING_KEY));
      ExternalService db = new ExternalService(agent, "db");
      db.set("db2", "passing", "");
      db.fail("disk full");
      awaitOpen(open, "warning");
      Json payload = pagerDuty.await("/v2/enqueue", 1).getFirst().json().get("payload");
      assertEquals("db", payload.get("component").text());
      assertContains(payload.get("custom_details").get("text").text(), "disk full");
      db.set("db2", "critical", "");
      awaitOpen(open, "critical");
      db.recover();
      db.set("db2", "passing", "");
      awaitOpen(open);

      // The routing key is in the body.
      pagerDuty.answer(
          "/v2/enqueue", asked -> new Reply(307, Map.of("Location", "/other"), asked.body()));
      Command.Finished test = agent.command("notify", "-test").run();
      assertEquals(1, test.status(), test.output());
      assertEquals(List.of(), pagerDuty.requests("/other"));
      assertFalse((test.output() + agent.logged()).contains("s3cr3t"), test.output());
    }
  }
}
