package io.discovery.acceptance;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An agent that has just started answers correctly or with an error, never with too little. */
class FirstAnswersTest {
  private static final String WEB = "/v1/health/service/web";

  /** So many that reading them takes longer than the rest of the start. */
  private static final int FILES = 1_000;

  @Test
  void aCheckOfTheAgentsOwnPortDoesNotFailAtARestart() throws IOException {
    try (Agent agent = Agent.server("first_answers")) {
      agent.drop(
          "web.json",
          """
          {"service": {"name": "web", "check": {"tcp": "127.0.0.1:%d", "interval": "1h"}}}
          """
              .formatted(agent.dnsPort()));
      Eventually.awaitTrue("web is passing", () -> healthy(agent) == 1);
      restart(agent, () -> {});
      String history = "/v1/agent/check/service:web/history";
      Eventually.awaitTrue(
          "the check has run again", () -> agent.http().get(history).json().elements().size() > 1);
      assertLacks(agent.logged(), "connection refused");
      assertEquals(1, (int) Eventually.await("an answer", () -> healthy(agent), _ -> true));
    }
  }

  @Test
  void afterACrashTheOnlyServerDoesNotAnswerItsUncheckedInstance() throws IOException {
    try (Agent agent = Agent.server("first_crash")) {
      try (ServerSocket web = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
        agent.drop(
            "web.json",
            """
            {"service": {"name": "web", "check": {"tcp": "127.0.0.1:%d", "interval": "1h"}}}
            """
                .formatted(web.getLocalPort()));
        Eventually.awaitTrue("web is passing", () -> healthy(agent) == 1);
        agent.kill();
      }
      agent.start();
      String first =
          Eventually.await(
              "an answer",
              () -> agent.dig().full("web.service.discovery", "A"),
              answer -> answer.contains("ANSWER: ") && !answer.contains("SERVFAIL"));
      assertContains(first, "ANSWER: 0");
    }
  }

  @Test
  void theFirstAnswerHasTheServicesOfAllFiles() {
    try (Agent agent = Agent.server("first_files")) {
      restart(
          agent,
          () -> {
            for (int i = 0; i < FILES; i++) {
              agent.drop(i + ".json", "{\"service\": {\"name\": \"s" + i + "\"}}");
            }
          });
      assertEquals(FILES, first(agent, "/v1/agent/services").json().names().size());
    }
  }

  @Test
  void aRestartedServerWithoutALeaderDoesNotAnswerFromItsOutdatedState() throws IOException {
    try (Servers servers = new Servers("first_stale", 2, 2)) {
      List<Agent> both = List.of(servers.start(), servers.start());
      String web =
          "{\"Node\": \"n\", \"Address\": \"192.0.2.1\", \"Service\": {\"Service\": \"web\"}}";
      Eventually.awaitTrue(
          "web is registered",
          () -> servers.leader().http().put("/v1/catalog/register", web).status() == 200);
      both.forEach(Agent::kill);

      Agent alone = both.getFirst().start();
      Http.Reply stale = first(alone, WEB + "?stale");
      assertEquals("500 No cluster leader", stale.status() + " " + stale.body());

      both.getLast().start();
      Http.Reply later =
          Eventually.await(
              "an answer", () -> alone.http().get(WEB + "?stale"), reply -> reply.status() == 200);
      assertEquals(1, later.json().elements().size());

      both.getLast().kill();
      assertEquals(1, alone.http().json(WEB + "?stale").elements().size());
    }
  }

  private static int healthy(Agent agent) throws IOException {
    return agent.http().json(WEB + "?passing").elements().size();
  }

  private static void restart(Agent agent, Runnable meanwhile) {
    agent.signal("USR1");
    agent.awaitEnd();
    meanwhile.run();
    agent.start();
  }

  /** On a busy machine the files may be overdue; the agent then asks to retry. */
  private static Http.Reply first(Agent agent, String path) {
    return Eventually.await(
        "the agent answers", () -> agent.http().get(path), reply -> reply.status() != 503);
  }
}
