package io.discovery.raft;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** When a joining server becomes a voter. */
class CatchUpRoundsTest {
  private static final long ELECTION = 100;

  @Test
  void aServerWithTheWholeLogHasCaughtUpHoweverLongItTook() {
    CatchUpRounds slow = new CatchUpRounds(50, 0);
    assertFalse(slow.isDone(0, 50, 0, ELECTION));
    slow.reached(50, 50, 10 * ELECTION, ELECTION);
    assertTrue(slow.isDone(50, 50, 10 * ELECTION, ELECTION), "nothing more may ever be written");
  }

  @Test
  void aServerThatIsBehindHasCaughtUpOnceARoundIsShorterThanAnElection() {
    CatchUpRounds behind = new CatchUpRounds(50, 0);
    behind.reached(50, 90, 2 * ELECTION, ELECTION);
    assertFalse(behind.isDone(50, 90, 2 * ELECTION, ELECTION));
    behind.reached(90, 95, 2 * ELECTION + 50, ELECTION);
    assertTrue(behind.isDone(90, 95, 2 * ELECTION + 50, ELECTION));
  }
}
