package io.discovery.os;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapTrimmerTest {
  private static final long MIB = 1 << 20;

  @ParameterizedTest
  @CsvSource({
    "0, 20, false",
    "0, 30, true",
    "20, 60, false",
    "20, 70, true",
    // Live data of this size makes each pause almost a second long.
    "256, 1000, false",
    "256, 1600, true",
  })
  void moreLiveDataRequiresMoreGarbage(long kept, long used, boolean worth) {
    assertEquals(worth, HeapTrimmer.justifiesFullCollection(used * MIB, kept * MIB));
  }

  @ParameterizedTest
  @CsvSource({
    "30, 60, true",
    // The agent is busy: a server with a large state continues to answer and collects when it is
    // idle.
    "300, 360, false",
    "360, 300, false",
    "360, 359, true",
  })
  void aLongPauseIsMadeOnlyWhileIdle(long before, long used, boolean harmless) {
    assertEquals(harmless, HeapTrimmer.isPauseAcceptable(used * MIB, before * MIB));
  }
}
