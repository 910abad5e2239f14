package io.discovery.acceptance.web;

import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.openqa.selenium.Keys;

/** The web page of an agent that a test configures for itself. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SingleAgentPageTest {
  @AutoClose private final Browser browser = new Browser();

  @Test
  void theReadOnlyPortFollowsTokensOffersNoActionAndReportsALostAgent() throws IOException {
    int readOnly = Ports.free();
    Path directory = Distribution.directory("web-read-only");
    Path config =
        Files.writeString(
            directory.resolve("agent.json"),
            """
            {"ports": {"ui": %d}, "acl": {"enabled": true, "default_policy": "deny", "tokens": {"initial_management": "root"}}}
            """
                .formatted(readOnly));
    try (Agent agent = Agent.server(directory, "-config-file=" + config).ready()) {
      Eventually.awaitEqual(
          "true", () -> agent.http().put("/v1/kv/db?token=root", "s3cr3t").body());
      browser.open(readOnly, "");
      browser.await("h1", "The health is unknown");
      browser.await(".problem.unknown", "you may not read all");
      assertEquals("0", browser.run("return document.querySelectorAll('.passing').length"));
      browser.click("Use a token");
      browser.fill("[name=secret]", "root");
      browser.click("Use");
      browser.await("h1", "The only service is healthy");
      String _ = browser.run("location.hash = '#/kv/db'");
      assertFalse(browser.await("main", "This port hides values", "By local").contains("s3cr3t"));
      String _ = browser.run("location.hash = '#/services/consul'");
      browser.await("main", "the node nodea is alive");
      assertEquals("", browser.text("main .buttons:not(.choice)"));
      browser.await(".figures, .events, .consumers", "recorded", "No record", "seen");
    }
    browser.await("[role=alert]", "The agent does not answer", "This page shows the state of");
    browser.await("main.outdated", "consul");
  }

  @Test
  void aRollingRestartShowsItsProgressAndCanBeReleasedAndPaused() throws IOException {
    try (Agent agent = Agent.server("web-rolling")) {
      for (String id : List.of("web1", "web2")) {
        String service = "{\"ID\": \"%s\", \"Name\": \"web\"}".formatted(id);
        agent.http().put("/v1/agent/service/register", service).requireSuccess();
      }
      agent.command("rolling", "-service=web1", "-grace=0s", "-min-healthy=0s", "true").check();
      agent.command("rolling", "-reboot", "-grace=0s", "-reason=<b>new</b>", "true").check();
      browser.open(agent.httpPort(), "services/web");
      browser.await("main", "restarted, waiting for nodea", "reboot in progress", "(<b>new</b>)");
      assertEquals("nodea in turn", browser.text(".cells"));
      for (String action : List.of("Pause", "Release")) {
        browser.click(action);
        browser.fill("[name=reason]", "freeze");
        browser.fill("[name=author]", "kim");
        browser.press("\n");
        browser.await("main", "Restarts of web are paused", "by kim: freeze");
      }
      Eventually.awaitTrue(
          "it is released", () -> !browser.text(".notice").contains("waiting for"));
    }
  }

  @Test
  void manyMachinesHaveSmallCellsAndFilters() throws IOException {
    try (Agent agent = Agent.server("web-many")) {
      for (int i = 10; i < 40; i++) {
        String body =
            """
            {"Node": "n%d", "Address": "192.0.2.1", "Service": {"Service": "web"},
             "Check": {"Name": "c", "ServiceID": "web", "Status": "%s"}}
            """
                .formatted(i, i == 33 ? "critical" : "passing");
        agent.http().put("/v1/catalog/register", body).requireSuccess();
      }
      agent.http().put("/v1/agent/service/register", "{\"Name\": \"web\"}").requireSuccess();
      // The critical instance has used the budget.
      var _ = agent.command("rolling", "-service=web", "-wait=1s", "true").run();
      browser.open(agent.httpPort(), "services");
      browser.click("One instance 1");
      Eventually.await("only consul", () -> browser.text("td a"), "consul"::equals);
      browser.click("Without a check 1");
      browser.click("web");
      browser.click("1 held");
      browser.await(".named", "nodea held");
      assertEquals("31", browser.run("return document.querySelectorAll('.small-cells i').length"));
      browser.click("Failing 1");
      Eventually.await("only n33", () -> browser.text(".instance h2 b"), "n33"::equals);
      Eventually.await("no violation", browser::violations, String::isEmpty);
    }
  }

  @Test
  void theGraphLeadsToTheTimeline_whichReadsTimesInTheZoneOfTheBrowser() throws IOException {
    try (Agent agent = Agent.server("web-timeline")) {
      for (String status : List.of("passing", "critical")) {
        String body =
            """
            {"Node": "n", "Address": "192.0.2.1", "Service": {"Service": "web"},
             "Check": {"Name": "c", "ServiceID": "web", "Status": "%s", "Output": "disk full"}}
            """
                .formatted(status);
        agent.http().put("/v1/catalog/register", body).requireSuccess();
      }
      Eventually.awaitText("the event", () -> agent.http().get("/v1/timeline").body(), "left DNS");
      browser.zone("Asia/Tokyo");
      browser.open(agent.httpPort(), "services/web");
      browser.await(".availability", "of the recorded", "down for", "at worst 0 of 1 healthy");
      assertEquals("0", browser.run("return document.querySelectorAll('.bars .passing').length"));
      String _ = browser.run("document.querySelector('.bars').focus()");
      browser.press(Keys.HOME);
      browser.await(".readout", "no record");
      browser.press(Keys.PAGE_UP);
      browser.await(".readout", "0 of 1");
      browser.press(Keys.ENTER);
      browser.await("h1", "Timeline");
      browser.await(".events", "web on n left DNS", "disk full", "No record from");

      browser.fill("[name=since]", "at dawn\n");
      browser.await(".notice", "since");
      browser.fill("[name=around]", "2020-02-03 03:00\n");
      browser.await(".gap", "from 3 Feb 2020, 02:30 to 3 Feb 2020, 03:30");
      browser.go("services/never");
      browser.await(".figures", "unknown");
      browser.go("services?sort=availability");
      browser.await("tbody tr:first-child", "web", "%");
    } finally {
      browser.zone("");
    }
  }

  /** The server begins to record when the page asks first, or ten seconds after its start. */
  @Test
  void aFailureFromBeforeTheRecordingHasItsTrueDurationOrNone() throws IOException {
    try (Agent agent = Agent.server("web-since")) {
      agent.drop(
          "ill.json",
          "{\"service\": {\"name\": \"ill\", \"check\": {\"args\": [\"/bin/sh\", \"-c\", \"exit"
              + " 2\"], \"interval\": \"1s\"}}}");
      String external =
          """
          {"Node": "n", "Address": "192.0.2.1", "Service": {"Service": "outside"},
           "Check": {"Name": "c", "ServiceID": "outside", "Status": "critical"}}
          """;
      agent.http().put("/v1/catalog/register", external).requireSuccess();
      Eventually.await(
          "the check has failed for three seconds",
          () -> agent.http().get("/v1/agent/why/ill").body(),
          Pattern.compile("is critical for ([3-9]|\\d\\d)s").asPredicate());
      assertLacks(agent.http().get("/v1/overview").body(), "\"SinceExact\":true");
      browser.open(agent.httpPort(), "");
      // Ages must not depend on the browser's clock.
      String _ =
          browser.run(
              "const real = Date.now; Date.now = () => real() - 3_600_000; location.hash ="
                  + " '#/services/ill'");
      Eventually.await(
          "the duration that the agent has measured",
          () -> browser.text(".title .since"),
          Pattern.compile("since [\\d:]+ · ([3-9]|\\d\\d) s").asMatchPredicate());
      String _ = browser.run("location.hash = '#/services/outside'");
      Eventually.await(
          "no duration",
          () -> browser.text(".title .since"),
          Pattern.compile("since before [\\d:]+").asMatchPredicate());
    }
  }

  @Test
  void problemsThatHaveEndedLeaveTheMemoryOfTheTab() throws IOException {
    try (Agent agent = Agent.server("web-memory")) {
      browser.open(agent.httpPort(), "");
      failOneAfterAnother(agent, "early", 3);
      long before = browser.nodesInMemory();
      failOneAfterAnother(agent, "late", 12);
      // Each problem has about thirty nodes.
      Eventually.await(
          "about " + before + " nodes", browser::nodesInMemory, now -> now < before + 100);
    }
  }

  @Test
  void aPageThatHasLostAScriptAsksForAReload() {
    try (Agent agent = Agent.server("web-lost-script")) {
      browser.block("*/live.js");
      try {
        browser.open(agent.httpPort(), "");
        browser.await("body", "Reload it");
      } finally {
        browser.block();
      }
      browser.open(agent.httpPort(), "");
      browser.await("h1", "The only service is healthy");
      assertEquals("", browser.text(".not-loaded"));
    }
  }

  /** Each service replaces the one before it. */
  private void failOneAfterAnother(Agent agent, String prefix, int services) throws IOException {
    for (int i = 0; i < services; i++) {
      String body =
          """
          {"Node": "n", "Address": "192.0.2.1", "Service": {"ID": "s", "Service": "%s"},
           "Check": {"Name": "c", "ServiceID": "s", "Status": "critical"}}
          """
              .formatted(prefix + i);
      agent.http().put("/v1/catalog/register", body).requireSuccess();
      browser.await(".problem", prefix + i + " is down");
    }
  }
}
