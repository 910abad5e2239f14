package io.discovery.git;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.document.secret.Secret;
import io.discovery.git.part.GitSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When the leader polls and handles edits. */
class PollScheduleTest {
  private static final long SECOND = 1_000_000_000L;

  private static PollSchedule schedule(boolean revert) {
    return new PollSchedule(
        new GitSettings(
            "s",
            new GitSettings.Remote("/r", "", null, Path.of("/k"), "", Secret.EMPTY),
            new GitSettings.Mapping("p/", "", List.of(), false, false, false),
            Duration.ofSeconds(1000),
            revert,
            20,
            Secret.EMPTY));
  }

  @Test
  void aPollIsNeverLaterThanItsIntervalAndANewLeaderPollsAtOnce() {
    PollSchedule schedule = schedule(false);
    assertTrue(schedule.isPollDue(-5, 1, GitSource.NEW));
    schedule.polled(0, 1, GitSource.NEW, true, 0);
    assertFalse(schedule.isPollDue(999 * SECOND, 1, GitSource.NEW));
    assertTrue(schedule.isPollDue(1000 * SECOND, 1, GitSource.NEW));
    assertTrue(schedule.isPollDue(1, 2, GitSource.NEW));
    schedule.polled(0, 1, GitSource.NEW, true, 1);
    assertFalse(schedule.isPollDue(799 * SECOND, 1, GitSource.NEW));
    assertTrue(schedule.isPollDue(801 * SECOND, 1, GitSource.NEW));
  }

  @Test
  void aFailedPollIsRepeatedWithinAMinute() {
    PollSchedule schedule = schedule(false);
    schedule.polled(0, 1, GitSource.NEW, false, 0);
    assertTrue(schedule.isPollDue(60 * SECOND, 1, GitSource.NEW));
  }

  @Test
  void theSameEditsAreReportedOnceButRevertedAgainAfterAPause() {
    PollSchedule reports = schedule(false);
    assertFalse(reports.takeEdits(0, Set.of()));
    assertTrue(reports.takeEdits(1, Set.of("a")));
    assertFalse(reports.takeEdits(2, Set.of("a", "b")));
    assertTrue(reports.takeEdits(11 * SECOND, Set.of("a", "b")));
    assertFalse(reports.takeEdits(99 * SECOND, Set.of("a", "b")));
    PollSchedule reverts = schedule(true);
    assertTrue(reverts.takeEdits(0, Set.of("a")));
    assertFalse(reverts.takeEdits(SECOND, Set.of("a")));
    assertTrue(reverts.takeEdits(10 * SECOND, Set.of("a")));
  }
}
