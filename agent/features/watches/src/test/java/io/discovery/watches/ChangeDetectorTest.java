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
    assertEquals("{}", keys.seen("{}"));
    keys.handled();
    assertNull(keys.seen("{}"), "other data was written");
    assertEquals("{\"a\":1}", keys.seen("{\"a\":1}"));
  }

  @Test
  void theOutputOfAChecksResultIsIgnored() {
    ChangeDetector checks = new ChangeDetector(WatchQuery.Type.CHECKS, "");
    String check = "[{\"Status\":\"%s\",\"Output\":\"%s\",\"Type\":\"\",\"ModifyIndex\":%d}]";
    assertNotNull(checks.seen(check.formatted("critical", "say \\\"no\\\" \\\\", 5)));
    checks.handled();
    assertNull(checks.seen(check.formatted("critical", "still", 6)));
    assertNotNull(checks.seen(check.formatted("passing", "still", 7)));
  }

  @Test
  void aResponseThatWasNotHandledRemainsNew() {
    assertEquals("{}", keys.seen("{}"));
    assertEquals("{}", keys.seen("{}"));
  }

  @Test
  void theNextHolderContinuesAfterTheLastHandledChange() {
    assertEquals("{}", keys.seen("{}"));
    keys.handled();
    assertNull(new ChangeDetector(WatchQuery.Type.KEY, keys.mark()).seen("{}"));
    assertEquals("[]", new ChangeDetector(WatchQuery.Type.KEY, keys.mark()).seen("[]"));
  }

  @Test
  void eventsFromBeforeTheStartOfAWatchAreIgnored() {
    assertNull(events.seen("[" + event("a") + "," + event("b") + "]"));
    assertEquals(
        "[" + event("c") + "," + event("d") + "]",
        events.seen(
            "[" + event("a") + "," + event("b") + "," + event("c") + "," + event("d") + "]"));
    events.handled();
    assertNull(events.seen("[" + event("c") + "," + event("d") + "]"));
  }

  @Test
  void theVeryFirstEventIsNew() {
    assertNull(events.seen("[]"));
    assertEquals("[" + event("a") + "]", events.seen("[" + event("a") + "]"));
  }
}
