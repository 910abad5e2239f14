package io.discovery.watches;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;

/** Changes between successive responses. */
class ChangeDetectorTest {
  private final ChangeDetector keys = new ChangeDetector(WatchQuery.Type.KEY, "");
  private final ChangeDetector events = new ChangeDetector(WatchQuery.Type.EVENT, "");

  private static String event(String id) {
    return "{\"ID\":\"" + id + "\",\"Name\":\"deploy\"}";
  }

  @Test
  void theFirstResponseIsNewAndAnEqualOneIsNot() {
    assertEquals("{}", keys.seen(5, "{}"));
    keys.handled();
    assertNull(keys.seen(9, "{}"), "other data was written");
    assertEquals(9, keys.index());
    assertEquals("{\"a\":1}", keys.seen(10, "{\"a\":1}"));
  }

  @Test
  void theOutputOfAChecksResultIsIgnored() {
    ChangeDetector checks = new ChangeDetector(WatchQuery.Type.CHECKS, "");
    String check = "[{\"Status\":\"%s\",\"Output\":\"%s\",\"Type\":\"\",\"ModifyIndex\":%d}]";
    assertNotNull(checks.seen(5, check.formatted("critical", "say \\\"no\\\" \\\\", 5)));
    checks.handled();
    assertNull(checks.seen(6, check.formatted("critical", "still", 6)));
    assertNotNull(checks.seen(7, check.formatted("passing", "still", 7)));
  }

  @Test
  void aResponseThatWasNotHandledRemainsNew() {
    assertEquals("{}", keys.seen(5, "{}"));
    assertEquals("{}", keys.seen(5, "{}"));
  }

  @Test
  void theNextHolderContinuesAfterTheLastHandledChange() {
    assertEquals("{}", keys.seen(5, "{}"));
    keys.handled();
    assertNull(new ChangeDetector(WatchQuery.Type.KEY, keys.mark()).seen(7, "{}"));
    assertEquals("[]", new ChangeDetector(WatchQuery.Type.KEY, keys.mark()).seen(7, "[]"));
  }

  @Test
  void noChangeIsMissedAfterARestoreOfAnOlderState() {
    assertEquals("{}", keys.seen(500, "{}"));
    assertEquals("[]", keys.seen(3, "[]"));
    assertEquals(0, keys.index());
  }

  @Test
  void eventsFromBeforeTheStartOfAWatchAreIgnored() {
    assertNull(events.seen(11, "[" + event("a") + "," + event("b") + "]"));
    assertEquals(
        "[" + event("c") + "," + event("d") + "]",
        events.seen(
            12, "[" + event("a") + "," + event("b") + "," + event("c") + "," + event("d") + "]"));
    events.handled();
    assertNull(events.seen(12, "[" + event("c") + "," + event("d") + "]"));
  }

  @Test
  void theVeryFirstEventIsNew() {
    assertNull(events.seen(1, "[]"));
    assertEquals("[" + event("a") + "]", events.seen(-3, "[" + event("a") + "]"));
  }
}
