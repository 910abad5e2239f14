package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Page;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The tutorial's set-up with the contacts of the production checklist. It is no step of {@link
 * ManualTest}, whose cluster stays at an older feature level for the page on upgrades.
 */
@Tag("container")
@Tag("own-fleet")
@Tag("release")
class PowerOffTest {
  private static final String SERVERS = "a b c";
  private static final String SUBJECT = "Subject: ";
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String URGENT =
      "\\[URGENT] puppet.example.test is shut down; nobody answers for puppetmaster, x-puppet.*";

  @Test
  void thePuppetServersShutdownIsOneUrgentMailAndItsReturnOneRecovery() {
    try (TutorialSite site = new TutorialSite()) {
      setUp(site);
      Machine puppet = site.machine("puppet");
      puppet.powerOff();
      assertLinesMatch(List.of(URGENT), await(site, 1));
      puppet.powerOn();
      PuppetServer.start(puppet);
      var _ = await(site, 2);
      site.run("a", "# discovery notify\nNo incident is open.");
      assertLinesMatch(
          List.of("\\[OK] puppet.example.test is back after [0-9ms ]+", URGENT), subjects(site));
    }
  }

  private static void setUp(TutorialSite site) {
    Page tutorial = new Page(Products.PROJECT.resolve("docs/start/tutorial.md"));
    site.bootPuppetServer();
    site.deliverRelease("0.4.0", "");
    site.boot(SERVERS);
    site.shell(SERVERS, "systemd-run --unit=mail ruby /srv/manual/mail_server.rb");
    site.run("puppet", tutorial, "publish");
    site.run("puppet", tutorial, "modules");
    site.hiera(tutorial, "datacenter");
    site.create(tutorial, "site-modules/profile/manifests/discovery.pp");
    site.declare(tutorial, "agents");
    site.run(SERVERS, tutorial, "servers");
    site.run("a", tutorial, "cluster");
    site.declare(tutorial, "puppetmaster");
    site.run("puppet", tutorial, "puppetmaster");
    Page checklist = new Page(Products.PROJECT.resolve("docs/operate/production.md"));
    site.hiera(checklist, "notifications");
    site.run(SERVERS, checklist, "apply");
  }

  private static List<String> await(TutorialSite site, int mails) {
    return Eventually.await(
        mails + " mails", TIMEOUT, () -> subjects(site), all -> all.size() >= mails);
  }

  /** Those of all servers, sorted. */
  private static List<String> subjects(TutorialSite site) {
    return Stream.of(SERVERS.split(" ", -1))
        .map(each -> site.machine(each).shell("journalctl -u mail -o cat").out())
        .flatMap(mails -> mails.replaceAll("\\R[ \t]+", " ").lines())
        .filter(line -> line.startsWith(SUBJECT))
        .map(line -> line.substring(SUBJECT.length()))
        .sorted()
        .toList();
  }
}
