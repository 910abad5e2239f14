package io.discovery.history.promises;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.history.promises.Facts.Agent;
import io.discovery.history.promises.Facts.Condition;
import io.discovery.history.promises.Facts.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PromisesTest {
  private static final List<String> ALL = List.of("a", "b", "c");

  private long now;
  private final List<String> breaches = new ArrayList<>();
  private final Facts facts = new Facts(() -> now, ALL);
  private final Promises promises = new Promises(facts, Limits.DEFAULTS, breaches::add);

  @BeforeEach
  void startAQuietSite() {
    facts.commit("first", true);
    for (String machine : ALL) {
      facts.agent(machine, Agent.RUNS);
      promises.files(machine, "first");
      facts.instance(machine, Instance.WORKS);
    }
    pass(10);
  }

  @Test
  void dnsFollowsTheInstancesInTimeWhileAMajorityRuns() {
    facts.instance("a", Instance.FAILED);
    promises.answer("c", Set.of("a", "b", "c"));
    pass(2);
    promises.answer("c", Set.of("a", "c"));
    facts.agent("a", Agent.FAILED);
    facts.agent("b", Agent.FAILED);
    promises.answer("c", Set.of("a"));
    assertBreaches(
        "promise 1: the DNS of c has the dead instance of a",
        "promise 1: the DNS of c lacks the working instance of b");
  }

  @Test
  void onlyAFailedInstanceMayGetABadOrPausedCommitAsWell() {
    facts.condition(Condition.PAUSED, true);
    facts.commit("bad", false);
    facts.instance("c", Instance.FAILED);
    ALL.forEach(machine -> promises.files(machine, "bad"));
    assertBreaches(
        "promise 2: the paused commit bad is on a",
        "promise 2: a bad commit is on [a, b]",
        "promise 2: the paused commit bad is on b");
  }

  @Test
  void aGoodCommitReachesAllAndIsShownTruly() {
    facts.commit("good", true);
    promises.files("a", "good");
    promises.files("b", "good");
    pass(70);
    promises.puppetRun("c", false);
    pass(2);
    promises.version("fleet", "c", true);
    pass(8);
    assertBreaches(
        "promise 3: fleet shows c as current", "promise 2: a good commit does not reach c");
  }

  @Test
  void anOutageIsToldAndPlannedWorkIsNotNoticed() {
    facts.agent("a", Agent.STOPPED);
    promises.alarm("a is down");
    promises.clientError("b", "429");
    pass(1);
    promises.recovery();
    pass(1);
    facts.instance("b", Instance.FAILED);
    pass(8);
    promises.summary("status", true);
    promises.alarm("b is down");
    pass(1);
    assertBreaches(
        "promise 3: planned work sends the message \"a is down\"",
        "promise 4: a client on b notices planned work: 429",
        "promise 3: no message tells of the outage of b",
        "promise 3: status is green while b is down");
  }

  @Test
  void afterAnEventAllVoteAndOneRunRepairs() {
    promises.voters(Set.of("a", "b"));
    promises.puppetRun("a", true);
    promises.puppetRun("a", true);
    assertBreaches("promise 5: only [a, b] vote", "promise 5: Puppet changes a again");
  }

  private void assertBreaches(String... expected) {
    assertEquals(List.of(expected), breaches);
  }

  private void pass(int minutes) {
    now += Duration.ofMinutes(minutes).toNanos();
    promises.deadlines();
  }
}
