package io.discovery.simulator.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.apply.Apply;
import io.discovery.catalog.registry.Node;
import io.discovery.catalog.sessions.Session;
import io.discovery.catalog.values.FeatureLevel;
import io.discovery.history.LockTenure;
import io.discovery.world.Violation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LockCheckerTest {
  private static final Command ACQUIRE = new Command.KvAcquire("lock/a", new byte[0], 0, "a");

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

  /** A paused client may read the answer to its acquisition after a restore. */
  @Test
  void aRestoreDoesNotChangeTheNumberOfAnAcquisition() {
    Command.Result done = new Command.Result.Done();
    checker.applied(ACQUIRE, done, Snapshot.EMPTY, acquiredAt(10), 0);
    long number = checker.number("lock/a", "a");
    checker.applied(new Command.RestoreEnd("r", 1, ""), done, acquiredAt(10), acquiredAt(20), 0);
    assertEquals(number, checker.number("lock/a", "a"));
    checker.applied(ACQUIRE, done, acquiredAt(20), acquiredAt(20), 0);
    assertTrue(checker.number("lock/a", "a") > number);
  }

  /** A state in which the key was created at this index, and is held. */
  private static Snapshot acquiredAt(long index) {
    Node node = Node.ofAgent("n", "", "10.0.0.1");
    Session session =
        new Session(
            "a",
            "",
            "n",
            List.of(),
            List.of(),
            List.of(),
            Duration.ZERO,
            Session.Behavior.RELEASE,
            "",
            Duration.ZERO);
    Snapshot state = Apply.configured(Snapshot.EMPTY, 1, FeatureLevel.SUPPORTED);
    state =
        Apply.apply(state, 2, 0, new Command.Register(node, false, List.of(), List.of())).next();
    state = Apply.apply(state, 3, 0, new Command.SessionCreate(session)).next();
    return Apply.apply(state, index, 0, ACQUIRE).next();
  }

  @Test
  void aNumberThatDoesNotRiseIsAViolation() {
    held("a", 2, 0, 100);
    held("a", 1, 50, 150);
    assertThrows(Violation.class, checker::checkExclusivity);
  }
}
