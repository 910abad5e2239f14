package io.discovery.acceptance.web;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.discovery.acceptance.Agent;
import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Listener;
import io.discovery.acceptance.Scenario;
import io.discovery.acceptance.Servers;
import io.discovery.freeports.Ports;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WindowType;

/**
 * The web page of a cluster with one server and two client agents, web1 and web2. The page is that
 * of web1, so everything about web2 passes through the server.
 */
class WebPageTest extends Scenario {
  private static final String MARKUP = "<img src=x onerror=alert(1)><b id=made>&amp;";

  private final Path home = Distribution.directory("web-page");
  private final int closedPort = Ports.free();
  private final Servers servers = closeAtEnd(new Servers("web-page", 1, 1, _ -> serverKeys(home)));
  private Agent server;
  private Agent web1;
  private Agent web2;
  private Browser browser;
  private int port;

  private static String serverKeys(Path home) {
    return """
    "notify": {"contacts": ["chat"], "hold": "1s", "channels": {"chat": {"args": ["/bin/true"]}}},
    "git_sync": [{"name": "hiera", "source": "file://%s", "branch": "main", "prefix": "hiera"}]
    """
        .formatted(home.resolve("hiera"));
  }

  @BeforeAll
  void start() throws IOException {
    Command.of(
            "bash",
            "-euc",
            """
            git init -q -b main hiera; cd hiera; echo 'ntp: a' > common.yaml; git add .
            git -c user.name=ops -c user.email=ops@example.lan commit -qm 'Name the NTP server'
            """)
        .in(home)
        .with("GIT_CONFIG_GLOBAL", "/dev/null")
        .check();
    Files.writeString(
        home.resolve("last_run_summary.yaml"),
        """
        version: {config: 7184b12}
        resources: {total: 9, changed: 1}
        time: {last_run: 1700000000}
        """);
    server = servers.start().ready();
    web1 = servers.client("web1");
    web2 = servers.client("web2", "\"puppet_state_dir\": \"" + home + '"');
    browser = closeAtEnd(new Browser());
    port = web1.ready().httpPort();
    web1.drop("web.json", service("web", port));
    web2.ready().drop("web.json", service("web", web2.httpPort()));
    web2.drop("cache.json", "{\"service\": {\"name\": \"cache\", \"port\": 6379}}");
    server.http().put("/v1/kv/app/config", "{\"id\":18446744073709551615}").requireSuccess();
  }

  private static String service(String name, int checked) {
    return """
    {"service": {"name": "%s", "port": %d, "tags": ["blue"],
      "check": {"tcp": "127.0.0.1:%2$d", "interval": "1s", "timeout": "30s"}}}
    """
        .formatted(name, checked);
  }

  @AfterEach
  void thePageHadNoErrorAndBrokeNoPolicy() {
    List<String> errors = browser.errors();
    browser.closeOthers();
    assertEquals(List.of(), errors);
  }

  @Test
  @Order(1)
  void theFirstPageListsTheProblemsWorstFirst() {
    browser.emulate(1100, 775, "light");
    browser.open(port, "");
    browser.await("h1", "All 3 services are healthy");
    web1.drop("postgres.json", service("postgres", closedPort));
    web2.drop("web.json", service("web", Ports.free()));
    web2.command("maint", "-enable", "-service=cache", "-reason=new disk", "-for=2h").check();
    browser.await(
        ".problem.critical",
        "postgres is down: 0 of 1 instance",
        "postgres.json:2",
        "Acknowledge",
        "since ");
    browser.await(".problem.degraded", "web is degraded: 1 of 2", "web.json:2", "Acknowledge");
    browser.await(".problem.maintenance", "cache is in maintenance", "new disk");
    browser.await(".problem .badge", "Critical Degraded Maintenance");
    browser.await("h1", "1 service is down, 1 service is degraded");
  }

  @Test
  void aStoppedServiceTurnsRedWithTheCauseThatWhyPrints() throws IOException {
    try (Listener program = new Listener(Ports.free())) {
      web2.drop("queue.json", service("queue", program.port()));
      browser.open(port, "services/queue");
      browser.await(".instance.passing", "web2", "in DNS", "queue.json:1 declares it");
      String _ = browser.run("window.loadedOnce = true");
    }
    browser.await(".instance.critical .cause", "connection refused");
    Eventually.awaitTrue(
        "the history has both results",
        () ->
            browser
                .run("return !!document.querySelector('.strip .passing ~ .critical')")
                .equals("true"));
    // If web2 takes longer than a second to answer, either of the two lacks the file.
    String printed =
        Eventually.awaitText(
            "why names the file", () -> web1.command("why", "queue").run().out(), "queue.json");
    String cause =
        printed
            .lines()
            .filter(line -> line.matches("  (cause|remedy) .*"))
            .collect(Collectors.joining());
    Eventually.await(
        cause,
        () -> browser.text(".instance.critical .cause"),
        shown -> comparable(shown).equals(comparable(cause)));
    assertEquals("true", browser.run("return window.loadedOnce"));
    web2.remove("queue.json");
  }

  /** Without ages, case and white space. */
  private static String comparable(String text) {
    return text.replaceAll("\\b\\d+[ms]\\w*|\\s", "").toLowerCase(Locale.ROOT);
  }

  /** Of tabs only one is visible; all windows are. */
  @ParameterizedTest
  @EnumSource(WindowType.class)
  void theEleventhTabLoadsAndTheFirstStillFollowsChanges(WindowType kind) throws IOException {
    List<String> all = new ArrayList<>();
    for (int i = 0; i < 11; i++) {
      all.add(browser.add(kind));
      browser.open(port, "kv/");
      browser.await(".keys", "app/");
    }
    // A tab that waits for a connection would also load in the end, when a long poll returns.
    Eventually.await(
        "at most three long polls and the requests of their ticks",
        () ->
            browser.run(
                """
                performance.clearResourceTimings();
                const begun = performance.now();
                const probes = [1, 2, 3].map((i) => fetch(`../v1/overview?stale&index=999999999&wait=500ms&probe=${i}`).then((each) => each.text()));
                return Promise.all(probes).then(() => {
                  const done = performance.getEntriesByType('resource').filter((each) => each.startTime >= begun && each.name.includes('probe'));
                  return done.length === 3 && done.every((each) => done.every((other) => each.requestStart < other.responseStart));
                });
                """),
        "true"::equals);
    server.http().put("/v1/kv/" + kind, "").requireSuccess();
    browser.switchTo(all.getFirst());
    browser.await(".keys", kind.toString());
  }

  @Test
  void theSecondOfTwoEditorsIsToldAndNothingIsLost() throws IOException {
    server.http().put("/v1/kv/shared?flags=18446744073709551615", "a\r\nb").requireSuccess();
    List<String> editors = new ArrayList<>();
    for (String text : List.of("first\nline", "second")) {
      editors.add(browser.add(WindowType.WINDOW));
      browser.open(port, "kv/shared");
      browser.click("Edit");
      browser.fill("textarea", text);
    }
    browser.switchTo(editors.getFirst());
    browser.click("Save");
    browser.await(".value", "first line");
    browser.await(".facts", "By local user");
    browser.switchTo(editors.getLast());
    browser.await(".conflict", "Someone else has changed this key", "first line");
    browser.click("Save");
    browser.await("[role=alert]", "Not saved");
    assertEquals("second", browser.run("return document.querySelector('textarea').value"));
    assertEquals("first\r\nline", server.http().get("/v1/kv/shared?raw").body());
    browser.click("Replace their version");
    browser.await(".value", "second");
    assertContains(server.http().get("/v1/kv/shared").body(), "\"Flags\":18446744073709551615");
    browser.click("Delete");
    browser.click("Delete");
    browser.await("main", "There is no such key");
  }

  @Test
  void aKeyShowsItsValueInEachFormAndItsCommit() {
    browser.open(port, "kv/app/config");
    browser.await(".value.json", "{ \"id\": 18446744073709551615 }");
    browser.click("Hex");
    browser.await(".value.hex", "00000000 7b 22 69 64");
    assertEquals("#/kv/app/config?as=hex", browser.run("return location.hash"));
    browser.open(port, "kv/?q=common+hiera");
    browser.click("hiera/common.yaml");
    browser.await(".facts", "ops@example.lan", "Name the NTP server");
  }

  @Test
  void aLockNamesTheMachineOfItsHolder() throws IOException {
    String session =
        web2.http()
            .put("/v1/session/create", "{\"Name\": \"backup\"}")
            .requireSuccess()
            .json()
            .get("ID")
            .text();
    web2.http().put("/v1/kv/locked?acquire=" + session, "").requireSuccess();
    browser.open(port, "kv/locked");
    browser.await(".facts", "Locked by web2 (backup)");
  }

  /** Both datacenters have a machine web2. */
  @Test
  void anotherDatacenterIsShownWithoutActionsAndWithoutTheDataOfThisOne() throws IOException {
    List<String> names = List.of("-datacenter=paris", "-node=web2");
    try (Agent paris =
        Agent.server(Distribution.BUILT, Distribution.directory("web-paris"), names).ready()) {
      paris.drop("bakery.json", service("bakery", paris.httpPort()));
      paris.drop(
          "home.json",
          "{\"datacenters\": [{\"name\": \"home\", \"servers\": [\"%s\"]}]}"
              .formatted(leaderOf(server)));
      String join = "/v1/agent/join/" + leaderOf(paris) + "?wan=1";
      Eventually.await("a join", () -> server.http().put(join, ""), it -> it.status() == 200);
      Eventually.awaitText(
          "paris", () -> web1.http().get("/v1/catalog/datacenters").body(), "paris");
      browser.open(port, "services");
      browser.click("home");
      browser.click("paris");
      browser.click("bakery");
      browser.await(".instance.passing", "web2", "in DNS");
      browser.click("web2");
      String machine = browser.await("main", "bakery", "Only the page of an agent in paris");
      assertLacks(machine, "7184b12", "Maintenance");
      browser.click("paris");
      browser.click("home");
      browser.await(".table", "server1");
    }
    server.command("operator", "datacenters", "-remove=paris").check();
  }

  private static String leaderOf(Agent agent) throws IOException {
    return Eventually.await(
        "a leader", () -> agent.http().get("/v1/status/leader").json().text(), it -> !it.isEmpty());
  }

  @Test
  void namesWithMarkupStayText() throws IOException {
    String body =
        """
        {"Node": "%s", "Address": "192.0.2.1", "NodeMeta": {"rack": "%1$s"},
         "Service": {"ID": "x", "Service": "%1$s", "Tags": ["%1$s"]},
         "Check": {"Name": "%1$s", "ServiceID": "x", "Status": "critical", "Output": "%1$s", "Notes": "%1$s"}}
        """
            .formatted(MARKUP);
    String name = URLEncoder.encode(MARKUP, StandardCharsets.UTF_8).replace("+", "%20");
    server.http().put("/v1/catalog/register", body).requireSuccess();
    server.http().put("/v1/kv/" + name, MARKUP).requireSuccess();
    browser.open(port, "");
    for (String view :
        List.of(
            "|.problem",
            "services|.table",
            "machines|.table",
            "kv|.keys",
            "timeline|.events",
            "services/" + name + "|.output",
            "machines/" + name + "|.output",
            "kv/" + name + "|.output")) {
      String _ =
          browser.run("location.hash = '#/' + arguments[0]", view.substring(0, view.indexOf('|')));
      browser.await(view.substring(view.indexOf('|') + 1), MARKUP);
      assertEquals("0", browser.run("return document.querySelectorAll('img, #made').length"), view);
    }
    server.http().put("/v1/catalog/deregister", "{\"Node\": \"" + MARKUP + "\"}").requireSuccess();
  }

  @Test
  void theKeyboardReachesAMachineAndItsPuppetRun() {
    browser.open(port, "");
    browser.await("h1", "service");
    browser.press("/");
    browser.await("dialog [role=status]", "results");
    browser.press("web2");
    browser.await("[role=option][aria-selected=true]", "web2");
    browser.press(Keys.ENTER);
    browser.await("main", "Last Puppet run", "7184b12", "client agent", "cache");
    assertEquals(
        "#/machines/web2 H1",
        browser.run("return location.hash + ' ' + document.activeElement.tagName"));
  }

  @Test
  void anInstanceOnAnotherMachineIsDrainedAndPutIntoMaintenance() {
    web2.drop("mail.json", "{\"service\": {\"name\": \"mail\", \"port\": 25}}");
    browser.open(port, "services/mail");
    for (String action : List.of("Drain", "Maintenance")) {
      String noun = action.equals("Drain") ? "drain" : "maintenance";
      browser.click(action);
      browser.await("dialog", "This removes the last healthy instance of mail.");
      browser.fill("[name=reason]", "disk & more");
      browser.fill("[name=author]", "ops");
      browser.click("Start " + noun);
      browser.await(".instance.maintenance", "not in DNS", "disk & more", "by ops until ");
      browser.click("End " + noun);
      browser.click("End " + noun);
      browser.await(".instance.unknown", "No check", "in DNS");
    }
    web2.remove("mail.json");
  }

  @Test
  void anAcknowledgementIsGivenAndWithdrawn() {
    web1.drop("postgres.json", service("postgres", closedPort));
    browser.open(port, "services/postgres");
    browser.click("Acknowledge");
    browser.fill("[name=reason]", "restoring it");
    browser.fill("[name=author]", "dba");
    browser.click("Acknowledge");
    browser.await(".incident", "Acknowledged by dba", "restoring it");
    Eventually.awaitText("why", () -> web1.command("why", "postgres").run().out(), "restoring it");
    browser.click("Withdraw");
    browser.click("Withdraw");
    browser.await(".incident", "Not acknowledged");
  }

  @Test
  void aMachineIsSilencedAndShutDown_andThenRetired() throws IOException {
    try (Agent db1 = servers.client("db1").ready()) {
      db1.drop("ledger.json", "{\"service\": {\"name\": \"ledger\", \"port\": 5432}}");
      browser.open(port, "machines/db1");
      browser.await(".table", "ledger");
      browser.click("Silence");
      browser.fill("[name=reason]", "moving it");
      browser.fill("[name=author]", "dba");
      assertEquals("2h", browser.run("return document.querySelector('[name=for]').value"));
      browser.click("Start silence");
      browser.await(".notice", "Machine db1 is silenced", "by dba: moving it");
    }
    browser.await("main", "Down", "Retire db1");
    String _ = browser.run("location.hash = '#/services/ledger'");
    browser.await(".absent", "ledger on db1", "Retire db1");
    String _ = browser.run("location.hash = '#/'");
    String summary = "ledger is down: machine db1 is down";
    browser.await(".problem.critical", summary, "silenced");
    assertContains(web1.command("status", "-timeout=50s").run().out(), summary);
    Eventually.await("no violation", browser::violations, String::isEmpty);
    browser.click("Retire db1");
    browser.fill("[name=author]", "dba");
    browser.click("Retire");
    Eventually.await("it is gone", () -> browser.text("main"), text -> !text.contains("ledger"));
    browser.click("End silence");
    browser.click("End silence");
    Eventually.await("no silence", () -> browser.text("main"), text -> !text.contains("silenced"));
  }

  @Test
  void everyViewFitsAPhoneHasNoViolationOfWcagAndLoadsNothingFromElsewhere() throws IOException {
    browser.open(port, "");
    String _ = browser.run("performance.setResourceTimingBufferSize(100000)");
    for (String view :
        List.of(
            "|.headline p",
            "services|.table",
            "services/web|.history",
            "machines/web2|.history",
            "puppet|.versions",
            "timeline|.event",
            "kv/app/|.keys",
            "kv/app/config|.value",
            "cluster|.u-legend")) {
      String _ =
          browser.run("location.hash = '#/' + arguments[0]", view.substring(0, view.indexOf('|')));
      Eventually.await(
          view, () -> browser.text(view.substring(view.indexOf('|') + 1)), text -> !text.isBlank());
      for (boolean phone : List.of(false, true)) {
        browser.emulate(phone ? 375 : 1100, 800, phone ? "dark" : "light");
        Eventually.await("no violation in " + view, browser::violations, String::isEmpty);
        assertEquals(
            "false",
            browser.run(
                "const all = document.documentElement; return all.scrollWidth > all.clientWidth"),
            view);
      }
    }
    browser.await("main", "server1 leads", "3 alive", "Writes: ");
    browser.emulate(1100, 800, "light");
    String loaded =
        browser.run(
            "return performance.getEntriesByType('resource').map((each) => each.name).join('\\n')");
    assertContains(loaded, "uPlot");
    assertFalse(
        loaded.lines().anyMatch(each -> !each.startsWith("http://127.0.0.1:" + port + "/")),
        loaded);
  }
}
