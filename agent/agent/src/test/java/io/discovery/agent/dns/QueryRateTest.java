package io.discovery.agent.dns;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class QueryRateTest {
  private long now;
  private final QueryRate rate = new QueryRate(10, 100, () -> now);

  @Test
  void theRateIsHighWhileEnoughQueriesArriveInTime() {
    rate.add(9);
    assertFalse(rate.isHigh(), "a short burst");
    now = 100;
    rate.add(1);
    assertTrue(rate.isHigh());
    now = 201;
    rate.add(10);
    assertFalse(rate.isHigh());
    rate.add(32);
    assertTrue(rate.isHigh());
  }
}
