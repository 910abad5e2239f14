package io.discovery.simulator.locks;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.discovery.history.LockTenure;
import io.discovery.simulator.Violation;
import org.junit.jupiter.api.Test;

class LockCheckerTest {
  private final LockChecker checker = new LockChecker();

  private void held(String session, long number, long from, long until) {
    checker.held("lock/a", new LockTenure(session, number, from, until, 0));
  }

  @Test
  void aSessionDoesNotExcludeItself() {
    held("a", 1, 0, 100);
    held("a", 2, 50, 150);
    held("b", 3, 150, 200);
    checker.checkExclusivity();
  }

  @Test
  void anotherSessionBetweenTwoTenuresOfOneSessionIsAViolation() {
    held("a", 1, 0, 100);
    held("b", 2, 30, 40);
    held("a", 3, 50, 150);
    assertThrows(Violation.class, checker::checkExclusivity);
  }

  @Test
  void aNumberThatDoesNotRiseIsAViolation() {
    held("a", 2, 0, 100);
    held("a", 1, 50, 150);
    assertThrows(Violation.class, checker::checkExclusivity);
  }
}
