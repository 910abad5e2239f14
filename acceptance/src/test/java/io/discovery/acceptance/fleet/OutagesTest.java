package io.discovery.acceptance.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acceptance.Eventually;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Commits that the changed machine's own checks do not stop leave two of three nginx serving, and
 * go through if they are intended. {@code -Dcommits=PATTERN} selects them by their names.
 */
@Tag("container")
@Tag("release")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OutagesTest {
  private static final String SELECTED = System.getProperty("commits", ".*");
  private static final String ACCEPT = "discovery rolling accept -service web";
  private static final String HELLO = "return 200 hello";
  private static final String LISTEN = "listen 80;";
  private static final String OPTIONS = "$rolling + {}";
  private static final String WHOLE_RUN = "$rolling + { whole_run => true }";
  private static final String RUNNING = "ensure => running";
  private static final String RELOAD =
      RUNNING + ", restart => '/usr/bin/pkill -HUP -F /run/nginx.pid'";
  private static final Shop.Client WEB =
      new Shop.Client("web", "curl -sS -m 10 %s | grep -x hello");
  private static final Shop.Client ADMIN = new Shop.Client("admin", "curl -fsS -m 10 %s:81");

  private Shop shop;

  enum Kind {
    FAULT,
    /** Only an operator knows whether it is a fault. */
    MAYBE_INTENDED,
    HARMLESS
  }

  /** Each commit has pairs of a text of {@code outages.pp} and its replacement. */
  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  enum Commit {
    OTHER_SERVICE_BREAKS(Kind.MAYBE_INTENDED, "listen 81", "listen 82"),
    ANSWERS_500(Kind.FAULT, HELLO, "return 500"),
    ROLE_LOST(Kind.MAYBE_INTENDED, "include profile::web", ""),
    CHECKS_LOST(Kind.MAYBE_INTENDED, HELLO, "return 500", "checks          =>", "#"),
    LOOPBACK_ONLY(Kind.MAYBE_INTENDED, LISTEN, "listen 127.0.0.1:80;"),
    PORT_CLOSED(Kind.MAYBE_INTENDED, "dport 23", "dport 80", OPTIONS, WHOLE_RUN),
    REDIRECT_TO_PEER(Kind.MAYBE_INTENDED, HELLO, "return 302 http://${peer}.example.test:81/"),
    RELOAD_HIDES_TYPO(Kind.FAULT, HELLO, "retrun 200 hello", RUNNING, RELOAD),
    // The agent has that port, which "nginx -t" does not mind.
    RELOAD_HIDES_TAKEN_PORT(
        Kind.FAULT,
        LISTEN,
        LISTEN + " listen 8500;",
        RUNNING,
        RELOAD,
        OPTIONS,
        "$rolling + { restart_first => true }"),
    GOOD_RELOAD(Kind.HARMLESS, LISTEN, LISTEN + " listen 83;", RUNNING, RELOAD),
    OTHER_PORT_CLOSED(Kind.HARMLESS, "dport 23", "dport 25", OPTIONS, WHOLE_RUN),
    REDIRECT_TO_ITSELF(
        Kind.HARMLESS, HELLO, "return 301 http://${facts['networking']['fqdn']}:81/"),
    RETIRED(Kind.HARMLESS, "{ 'web':", "{ 'web': ensure => absent,");

    final Kind kind;
    final List<String> replacements;

    Commit(Kind kind, String... replacements) {
      this.kind = kind;
      this.replacements = List.of(replacements);
    }
  }

  static Stream<Commit> selected() {
    return Part.of(List.of(Commit.values())).filter(each -> each.name().matches(SELECTED));
  }

  @BeforeAll
  void boot() throws IOException {
    shop = new Shop("site", Fleet.shared()::firewallNode, Shop.manifest("outages.pp"));
    revert();
  }

  @AfterEach
  void revert() {
    shop.commit(List.of());
    shop.converge();
    shop.awaitServing(WEB, 3);
    shop.awaitServing(ADMIN, 3);
  }

  @AfterAll
  void stop() {
    if (shop != null) {
      shop.close();
    }
  }

  @ParameterizedTest
  @MethodSource("selected")
  void aCommitReachesAllMachinesOnlyIfItIsHarmlessOrAccepted(Commit commit) {
    shop.commit(commit.replacements);
    if (commit.kind == Kind.HARMLESS) {
      shop.converge();
      return;
    }
    List<PuppetRun> first = shop.runAll();
    assertTwoAreHeld(first);
    // The changed machine has nothing left to change, which must not pass for a repair.
    assertTwoAreHeld(shop.runAll());
    shop.reloadAndRestart("nginx");
    shop.awaitServing(WEB, 2);
    shop.awaitServing(ADMIN, 2);

    if (commit.kind == Kind.MAYBE_INTENDED) {
      assertTrue(first.stream().anyMatch(run -> run.output().contains(ACCEPT)), first::toString);
      accept(commit == Commit.OTHER_SERVICE_BREAKS ? ADMIN : WEB);
    }
  }

  private void accept(Shop.Client affected) {
    Node operator = shop.nodes.getFirst();
    operator.shell(ACCEPT).requireSuccess();
    try {
      shop.converge();
      Eventually.await("all have the commit", () -> shop.serving(affected), count -> count == 0);
    } finally {
      operator.shell("discovery rolling resume -service web");
    }
  }

  private static void assertTwoAreHeld(List<PuppetRun> runs) {
    assertEquals(2, runs.stream().filter(Shop::isHeld).count(), runs::toString);
  }
}
