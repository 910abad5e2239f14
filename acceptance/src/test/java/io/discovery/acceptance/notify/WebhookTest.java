package io.discovery.acceptance.notify;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.notify.Receiver.Reply;
import io.discovery.acceptance.notify.Receiver.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the answer to a request of a channel, a watch or the heartbeat means. */
class WebhookTest {
  private static void awaitLog(Agent agent, String pattern) {
    Eventually.await(pattern, agent::logged, log -> log.matches("(?s).*" + pattern + ".*"));
  }

  @Test
  void aRedirectThatDropsTheBodyIsAFailure() throws IOException {
    try (Receiver hooks = new Receiver();
        Agent agent = Agent.server("notify-redirect")) {
      hooks.answer("/wrong", _ -> Reply.redirect(302, "/home"));
      agent.drop(
          "notify.yaml",
          """
          notify: {contacts: chat, hold: 1s, heartbeat_url: "%s", channels: {chat: {url: "%1$s"}}}
          watches: [{type: nodes, handler_type: http, http_handler_config: {path: "%1$s"}}]
          """
              .formatted(hooks.url("/wrong")));
      awaitLog(agent, "notifications are on");
      Command.Finished test = agent.command("notify", "-test").run();
      assertEquals(1, test.status(), test.output());
      assertTrue(test.out().matches("(?s).*NOT delivered.*302 Found.*"), test.out());
      awaitLog(agent, "heartbeat_url was not reached[^\n]*302");
      awaitLog(agent, "watch handler failed[^\n]*302");

      new ExternalService(agent, "db").fail("refused");
      awaitLog(agent, "will be repeated contact=chat[^\n]*302");
      hooks.answer("/wrong", _ -> Reply.redirect(308, "/right"));
      Eventually.awaitTrue(
          "the message that has waited",
          () -> hooks.requests("/right").stream().anyMatch(each -> each.body().contains("db: ")));
      assertEquals(List.of(), hooks.requests("/home"));
    }
  }

  @Test
  void headersAndCredentialsDoNotFollowARedirectToAnotherServer() throws IOException {
    try (Receiver hooks = new Receiver();
        Receiver other = new Receiver();
        Agent agent = Agent.server("notify-headers")) {
      List<String> paths = List.of("/chat", "/watch", "/beat", "/check");
      for (String path : paths) {
        hooks.answer(path, _ -> Reply.redirect(307, path + "/moved"));
        hooks.answer(path + "/moved", _ -> Reply.redirect(307, other.url(path)));
      }
      agent.drop(
          "notify.yaml",
          """
          notify:
            contacts: chat
            hold: 1s
            heartbeat_url: "%s/beat"
            channels: {chat: {url: "%1$s/chat", header: {X-Token: t}}}
          watches:
          - {type: nodes, handler_type: http, http_handler_config: {path: "%1$s/watch", header: {X-Token: [t]}}}
          check: {name: c, http: "%1$s/check", method: POST, body: b, header: {X-Token: [t]}, interval: 1s}
          """
              .formatted(hooks.url("").replace("//", "//u:p@")));
      new ExternalService(agent, "db").fail("refused");
      for (String path : paths) {
        Request away = other.await(path, 1).getFirst();
        assertNull(away.header().get("X-Token"), path);
        assertNull(away.header().get("Authorization"), path);
        assertFalse(away.body().isEmpty(), path);
        Request home = hooks.requests(path + "/moved").getFirst();
        assertEquals(path.equals("/beat") ? null : "t", home.header().getFirst("X-Token"));
        assertEquals("Basic dTpw", home.header().getFirst("Authorization"));
      }
    }
  }

  @Test
  void theNextAttemptWaitsForRetryAfter() throws IOException {
    try (Receiver hooks = new Receiver();
        Agent agent = Agent.server("notify-retry")) {
      hooks.answer(
          "/chat",
          _ ->
              hooks.requests("/chat").isEmpty()
                  ? new Reply(429, Map.of("Retry-After", "8"), "")
                  : Reply.OK);
      agent.drop(
          "notify.yaml",
          "notify: {contacts: chat, hold: 1s, channels: {chat: {url: '%s'}}}"
              .formatted(hooks.url("/chat")));
      new ExternalService(agent, "db").fail("refused");
      List<Request> both = hooks.await("/chat", 2);
      Duration pause = Duration.between(both.getFirst().time(), both.get(1).time());
      assertTrue(pause.toMillis() > 7900, pause.toString());
      assertEquals(both.getFirst().body(), both.get(1).body());
    }
  }

  @Test
  void whatAReceiverOrAProgramRepeatsOfItsSecretsIsNotShown() throws IOException {
    try (Receiver hooks = new Receiver();
        Agent agent = Agent.server("notify-echo")) {
      hooks.answer(
          "/hooks/s3cr3t-path-0001",
          asked ->
              new Reply(
                  500,
                  Map.of(),
                  "no_service " + asked.target() + " " + asked.header().getFirst("X-Token")));
      agent.drop(
          "notify.yaml",
          """
          notify:
            contacts: [chat, pager]
            hold: 1s
            heartbeat_url: "%s"
            channels:
              chat: {url: "%1$s", header: {X-Token: s3cr3t-header}}
              pager: {args: %2$s}
          watches:
          - {type: nodes, handler_type: http, http_handler_config: {path: "%1$s", header: {X-Token: [s3cr3t-header]}}}
          - {type: nodes, args: %2$s}
          check: {name: c, http: "%1$s", header: {X-Token: [s3cr3t-header]}, interval: 1s}
          """
              .formatted(
                  hooks.url("/hooks/s3cr3t-path-0001?key=s3cr3t-query"),
                  "[/bin/ls, /absent/s3cr3t-argument]"));
      String check =
          Eventually.awaitText(
              "the check's output",
              () -> agent.http().get("/v1/agent/checks").body(),
              "no_service");
      assertLacks(check, "s3cr3t");
      new ExternalService(agent, "db").fail("refused");
      String status =
          Eventually.await(
                  "both failures",
                  () -> agent.http().get("/v1/notify/status"),
                  reply -> reply.json().get("Failures").elements().size() == 2)
              .body();
      awaitLog(agent, "heartbeat_url was not reached");
      awaitLog(agent, "watch handler failed[^\n]*500");
      awaitLog(agent, "watch handler failed[^\n]*ls: ");
      awaitLog(agent, "contact=pager[^\n]*ls: ");
      String shown = status + "\n" + agent.logged() + agent.http().get("/v1/agent/metrics").body();
      assertLacks(shown, "s3cr3t");
      assertFalse(shown.matches("(?s).*(Failures|notify:|watches:)[^\n]*no_service.*"), shown);
      assertLacks(status, "ls: ");

      // An operator needs the receiver's reason.
      String test = agent.command("notify", "-test").run().out();
      assertContains(test, "< no_service <hidden>", "ls: ");
      assertLacks(test, "s3cr3t");
    }
  }
}
