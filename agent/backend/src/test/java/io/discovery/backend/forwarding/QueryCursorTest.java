package io.discovery.backend.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class QueryCursorTest {
  private final QueryCursor cursor = new QueryCursor();

  @Test
  void theParametersAreAddedToAnyTarget() {
    assertEquals("/a?wait=1m&index=0", cursor.next("/a", "1m"));
    assertEquals("/a?wait=1m&index=0", cursor.next("/a?", "1m"));
    assertEquals("/a?b&wait=1m&index=0", cursor.next("/a?b", "1m"));
    assertEquals("/a?b&wait=1m&index=0", cursor.next("/a?b&", "1m"));
  }

  @Test
  void anOlderStateIsReadAnewAndThenFollowed() {
    cursor.answered(500);
    cursor.answered(500);
    assertEquals("/a?wait=1m&index=500", cursor.next("/a", "1m"));
    cursor.answered(3);
    assertEquals("/a?wait=1m&index=0", cursor.next("/a", "1m"));
    cursor.answered(3);
    assertEquals("/a?wait=1m&index=3", cursor.next("/a", "1m"));
  }

  /** That of events is a hash. */
  @Test
  void anIndexIsUnsigned() {
    cursor.answered(-1);
    assertEquals("/a?wait=1m&index=18446744073709551615", cursor.next("/a", "1m"));
  }
}
