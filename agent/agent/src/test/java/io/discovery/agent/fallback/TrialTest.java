package io.discovery.agent.fallback;

import static io.discovery.agent.fallback.Condition.LEADER;
import static io.discovery.agent.fallback.Condition.PUPPET;
import static io.discovery.agent.fallback.Condition.PUPPET_DOMAIN;
import static io.discovery.agent.fallback.Condition.RESOLVER;
import static io.discovery.agent.fallback.Trial.Decision.AWAIT_RUN;
import static io.discovery.agent.fallback.Trial.Decision.CONFIRM;
import static io.discovery.agent.fallback.Trial.Decision.FALL_BACK;
import static io.discovery.agent.fallback.Trial.Decision.NONE;
import static io.discovery.agent.fallback.Trial.Decision.RETRY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TrialTest {
  private static final List<Condition> ALL = List.of(Condition.values());
  private static final long TIMEOUT = Trial.TIMEOUT.toSeconds();

  private Trial trial = new Trial(Duration.ZERO, ALL, Duration.ofSeconds(1));
  private boolean running;

  private void change(long second) {
    trial.changed(Duration.ofSeconds(second), Duration.ofSeconds(1));
  }

  private Trial.Decision at(long second, Condition... failing) {
    Map<Condition, Boolean> met = new EnumMap<>(Condition.class);
    ALL.forEach(each -> met.put(each, !List.of(failing).contains(each)));
    return trial.step(Duration.ofSeconds(second), met, running);
  }

  @Test
  void aChangeIsConfirmedWhenAllConditionsHaveLasted() {
    change(0);
    assertEquals(List.of(NONE, NONE, NONE, CONFIRM), List.of(at(0), at(1, LEADER), at(2), at(3)));
    assertEquals(NONE, at(100, LEADER));
  }

  @ParameterizedTest
  @CsvSource({"10, 40", "600, 60"})
  void aHostThatStartsSlowlyGetsMoreTime(long start, long timeout) {
    trial = new Trial(Duration.ZERO, ALL, Duration.ofSeconds(start));
    change(0);
    assertEquals(List.of(NONE, FALL_BACK), List.of(at(timeout - 1, LEADER), at(timeout, LEADER)));
  }

  @ParameterizedTest
  @EnumSource
  void eachLostConditionUndoesTheChange(Condition condition) {
    change(0);
    assertEquals(NONE, at(TIMEOUT - 1, condition));
    assertEquals(FALL_BACK, at(TIMEOUT, condition));
    assertEquals(List.of(condition), trial.lost());
  }

  @ParameterizedTest
  @EnumSource
  void whatWasBrokenBeforeDoesNotCount(Condition condition) {
    assertEquals(List.of(NONE, NONE), List.of(at(0, condition), at(10, condition)));
    change(20);
    assertEquals(List.of(NONE, CONFIRM), List.of(at(20, condition), at(21, condition)));
  }

  @Test
  void electionsLeaveTheBaselineAsItIs() {
    assertEquals(List.of(NONE, NONE, NONE), List.of(at(0, LEADER), at(5), at(10, LEADER)));
    assertEquals(ALL, trial.baseline());
  }

  @Test
  void aRunThatHasChangedTheForwarderFirstDoesNotLowerTheBaseline() {
    running = true;
    assertEquals(List.of(NONE, NONE), List.of(at(0, RESOLVER), at(600, RESOLVER)));
    assertEquals(ALL, trial.baseline());
  }

  @Test
  void namesAreJudgedAfterTheRun() {
    change(0);
    running = true;
    assertEquals(AWAIT_RUN, at(600, RESOLVER, PUPPET));
    running = false;
    assertEquals(NONE, at(601, PUPPET));
    assertEquals(FALL_BACK, at(600 + Trial.AFTER_RUN.toSeconds(), PUPPET));
  }

  @Test
  void theClusterIsJudgedWithinTheRun() {
    change(0);
    running = true;
    assertEquals(FALL_BACK, at(TIMEOUT, LEADER, PUPPET));
  }

  @Test
  void anElectionLateInALongRunDoesNotUndoTheChange() {
    change(0);
    running = true;
    assertEquals(AWAIT_RUN, at(600, RESOLVER));
    assertEquals(NONE, at(601, LEADER, RESOLVER));
    assertEquals(FALL_BACK, at(610, LEADER, RESOLVER));
  }

  @Test
  void puppetsOwnLookUpsReplaceOlderOnes() {
    trial.foundBeforeRun(/* resolver= */ true, /* puppet= */ false);
    assertEquals(
        List.of(RESOLVER, PUPPET_DOMAIN),
        trial.baseline().stream().filter(Condition::isOfHost).toList());
  }

  @Test
  void aChangeIsTakenAfterAllIfGoingBackDoesNotHelp() {
    trial.fellBack(List.of(LEADER));
    assertEquals(NONE, at(1, LEADER));
    assertEquals(RETRY, at(TIMEOUT, LEADER));
    assertEquals(ALL.subList(1, ALL.size()), trial.baseline());
  }

  @Test
  void aLaterOutageDoesNotBringBackARefusedChange() {
    trial.fellBack(List.of(LEADER, PUPPET));
    assertEquals(List.of(NONE, NONE), List.of(at(1, LEADER), at(600, LEADER, PUPPET)));
  }
}
