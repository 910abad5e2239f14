package io.discovery.acceptance.fleet;

import static io.discovery.acceptance.fleet.ShopSite.FIRST;
import static io.discovery.acceptance.fleet.SiteObserver.FRONT;
import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.discovery.acceptance.Scenario;
import io.discovery.acceptance.notify.Mail;
import io.discovery.history.promises.Facts.Agent;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the manual says beyond the promises, on the site of {@link LifeTest}. */
@Tag("container")
@Tag("own-fleet")
@Tag("release")
class ShopTest extends Scenario {
  private static final String SECOND = "web2";
  private static final String RUN = "puppet agent -t --color=false --waitforlock=2 ";

  private final ShopSite site = closeAtEnd(new ShopSite());
  private final SiteObserver observer = site.observer;

  @BeforeAll
  void start() {
    site.start();
  }

  @AfterEach
  void thePromisesAreKept() {
    site.settle();
    observer.assertPromisesKept();
  }

  /** Also shows that the checker sees what the balancer's client sees. */
  @Test
  @Order(1)
  void requestsFailWithoutTurns() {
    // The commit that removes the guard is still guarded.
    site.commit("unguarded");
    thePromisesAreKept();
    site.commit("unguarded");
    Set<String> findings = observer.takeFindings();
    assertContains(findings.toString(), "notices planned work: balancer");
    observer.undrained = true;
    site.commit("good");
  }

  @Test
  @Order(2)
  void aDisabledAndAStoppedPuppetStaySo_andHoldUpNobody() {
    LastingState.PAUSED.enter(site);
    assertPrints(SECOND, "discovery rolling release web1.example.test", "403");
    assertPrints(SECOND, "discovery rolling pause", "403");
    site.shell(FIRST, "puppet agent --disable");
    LastingState.PAUSED.leave(site);
    awaitJournal(FIRST, "Puppet is disabled");
    observer.await("an extra run", () -> observer.last(SECOND, "Commit").equals(observer.head));

    site.shell(FIRST, "systemctl stop puppet; puppet agent --enable");
    awaitJournal(FIRST, "no Puppet daemon runs");
    assertPrints(FRONT, "discovery rolling status", "1 of 2 restarted, 1 pending");
    site.shell(FRONT, "discovery rolling status -wait 1s && exit 1 || [ $? = 75 ]");
    site.shell(FIRST, "systemctl start puppet");
  }

  @Test
  @Order(3)
  void theDocumentedTimerRebootsInTurn_onlyIfThatIsRequired() throws IOException {
    Machine machine = site.machines.machine(SECOND);
    Pattern.compile("(?s)```ini\n# (\\S+)\n(.*?)```")
        .matcher(Files.readString(Products.PROJECT.resolve("docs/operate/rolling.md")))
        .results()
        .forEach(unit -> machine.write(unit.group(1), unit.group(2)));
    site.shell(SECOND, "systemd-analyze verify discovery-reboot.timer");
    site.shell(SECOND, "systemctl start discovery-reboot");
    assertFalse(output(FRONT, "discovery rolling status").contains("reboot"));

    observer.lose(SECOND, Agent.STOPPED);
    observer.undrained = false;
    site.shell(SECOND, "touch /run/reboot-required; systemctl start --no-block discovery-reboot");
    observer.during(machine::awaitOff);
    site.powerOn(SECOND);
    site.shell(FRONT, "discovery rolling status -wait 5m");
  }

  @Test
  @Order(4)
  void aBadCommitIsExplainedInOneMail_andNoCachedCatalogBringsItBack() {
    int before = observer.mails.size();
    site.commit("bad");
    String held = site.spared();
    String down = held.equals(FIRST) ? SECOND : FIRST;
    assertPrints(held, RUN, "web is allowed to have 1 of 2 instances unavailable, and " + down);
    assertPrints(held, "puppet facts show discovery.restarts.web", "pending");
    String noop = output(held, RUN + "--noop --debug");
    assertContains(noop, "Guarded by web: Package[nginx]", "Service[nginx]: Would have triggered");
    assertLacks(noop, "Guarded by web: Package[discovery]", "Turn of web");
    observer.await("a mail", () -> observer.mails.size() > before);
    assertLinesMatch(List.of(".* web: 1 of 2 down \\(" + down + ".*"), mailsFrom(before));
    assertContains(
        mailTexts(),
        "by Puppet (configuration version " + observer.head + ")",
        "refused",
        "has changed File[/etc/nginx/sites-available/default]");

    // An extra run would replace the cached catalog.
    site.shell(held, "systemctl stop puppet");
    site.deploy("good" + site.next());
    site.runPuppet(down);
    assertPrints(held, RUN + "--use_cached_catalog", "compiled before a failed turn ended");
    site.shell(held, "systemctl start puppet");
    observer.await("the recovery", () -> observer.mails.size() > before + 1);
  }

  @Test
  @Order(5)
  void thePuppetServersShutdownIsOneUrgentMailAndItsReturnOneRecovery() {
    int before = observer.mails.size();
    observer.lose("puppet", Agent.FAILED);
    observer.during(() -> site.machines.powerOff("puppet"));
    observer.await("a mail", () -> observer.mails.size() > before);
    observer.during(() -> site.machines.powerOn("puppet"));
    observer.during(() -> PuppetServer.start(site.machines.machine("puppet")));
    observer.agent("puppet", Agent.RUNS);
    observer.await("the recovery", () -> observer.mails.size() > before + 1);
    observer.during(() -> site.machines.run("a", "# discovery notify\nNo incident is open."));
    assertLinesMatch(
        List.of(
            "\\[URGENT] puppet.example.test is down; nobody answers for puppetmaster, x-pup.*",
            "\\[OK] puppet.example.test is back after [0-9ms ]+"),
        mailsFrom(before));
  }

  private List<String> mailsFrom(int first) {
    return observer.mails.subList(first, observer.mails.size());
  }

  private String mailTexts() {
    return Stream.of("a", "b", "c")
        .map(host -> site.machines.machine(host).read("/var/log/mail").replace("\r", ""))
        .flatMap(mails -> Stream.of(mails.split("\n\\.\n", 0)))
        .filter(raw -> !raw.isEmpty())
        .map(raw -> new Mail(raw).text())
        .toList()
        .toString();
  }

  private void awaitJournal(String host, String text) {
    observer.await(text, () -> output(host, "journalctl -u discovery -o cat").contains(text));
  }

  private String output(String host, String command) {
    return site.machines.machine(host).shell(command).output();
  }

  private void assertPrints(String host, String command, String part) {
    assertContains(output(host, command), part);
  }
}
