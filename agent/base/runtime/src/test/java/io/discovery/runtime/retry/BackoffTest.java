package io.discovery.runtime.retry;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {
  private final Backoff backoff = new Backoff(ofSeconds(2), ofSeconds(15));

  private static List<Long> seconds(Backoff of, int count) {
    return Stream.generate(() -> of.next().toSeconds()).limit(count).toList();
  }

  @Test
  void pausesDoubleUpToTheLimit() {
    assertEquals(List.of(2L, 4L, 8L, 15L, 15L), seconds(backoff, 5));
  }

  @Test
  void theLimitAlsoAppliesToTheFirstPause() {
    assertEquals(List.of(1L, 1L), seconds(new Backoff(ofSeconds(5), ofSeconds(1)), 2));
  }

  @Test
  void noNumberOfFailuresOverflows() {
    Backoff unlimited = new Backoff(ofSeconds(1), ofSeconds(Long.MAX_VALUE));
    assertEquals(Long.MAX_VALUE, seconds(unlimited, 200).getLast());
  }

  @Test
  void aResetReturnsToTheFirstPause() {
    assertEquals(List.of(2L, 4L), seconds(backoff, 2));
    assertEquals(ofSeconds(8), backoff.peek());
    assertTrue(backoff.hasBegun());

    backoff.reset();
    assertEquals(ofSeconds(2), backoff.peek());
    assertFalse(backoff.hasBegun());
    assertEquals(List.of(2L, 4L), seconds(backoff, 2));
  }

  @Test
  void jitterShortensOnePauseByAtMostAHalf() {
    assertEquals(ofSeconds(1), backoff.nextWithJitter(_ -> 0));
    assertEquals(ofSeconds(4).minusNanos(1), backoff.nextWithJitter(bound -> bound - 1));
    assertEquals(ofSeconds(8), backoff.next());
  }
}
