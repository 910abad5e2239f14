package io.discovery.dns.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NotifyScheduleTest {
  private final NotifySchedule schedule = new NotifySchedule();

  @Test
  void aHundredChangesASecondCauseOneMessageInFiveSecondsAndTheLastIsNotLost() {
    List<Long> sent = new ArrayList<>();
    for (long now = 0; now < 60_000; now += 10) {
      if (schedule.due(now, Math.min(now, 12_000))) {
        sent.add(now);
        schedule.answered();
      }
    }
    assertEquals(List.of(0L, 5_000L, 10_000L, 15_000L), sent);
  }

  @Test
  void aChangeAfterAQuietTimeIsAnnouncedAtOnce() {
    assertTrue(schedule.due(0, 1));
    schedule.answered();
    assertFalse(schedule.due(7_000, 1));
    assertTrue(schedule.due(7_001, 2));
  }

  @Test
  void aMessageWithoutAnswerIsRepeatedALimitedNumberOfTimes() {
    int sent = 0;
    for (long now = 0; now < 600_000; now += 100) {
      sent += schedule.due(now, 1) ? 1 : 0;
    }
    assertEquals(NotifySchedule.MAX_ATTEMPTS, sent);
    assertTrue(schedule.due(600_000, 2));
  }
}
