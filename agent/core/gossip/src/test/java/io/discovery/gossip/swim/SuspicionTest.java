package io.discovery.gossip.swim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The times are those of ten members: 4 to 24 s, and 4 s after three confirmations. */
class SuspicionTest {
  private static final long SECOND = 1_000_000_000L;

  private final Suspicion suspicion = new Suspicion(1, 1, "A", 0, 3, 4 * SECOND, 24 * SECOND);

  @Test
  void eachConfirmationShortensIt() {
    assertEquals(24.0, seconds());
    assertTrue(suspicion.confirm("B", SECOND));
    assertEquals(14.0, seconds(), 0.001);
    assertTrue(suspicion.confirm("C", SECOND));
    assertEquals(8.150, seconds(), 0.001);
    assertTrue(suspicion.confirm("D", SECOND));
    assertEquals(4.0, seconds());
  }

  @Test
  void countsEachAccuserOnce() {
    assertFalse(suspicion.confirm("A", SECOND));
    assertTrue(suspicion.confirm("B", SECOND));
    assertFalse(suspicion.confirm("B", SECOND));
    assertEquals(14.0, seconds(), 0.001);
  }

  @Test
  void endsWithAProbeIfConfirmationsAreMissing() {
    assertFalse(suspicion.isConfirmed());
    assertEquals(23 * SECOND, suspicion.nextAt(SECOND));
    assertTrue(suspicion.needsProbe(23 * SECOND, SECOND));
    assertFalse(suspicion.needsProbe(23 * SECOND, SECOND));
    assertEquals(24 * SECOND, suspicion.nextAt(SECOND));
  }

  @Test
  void endsWithAProbeIfConfirmationsAreLate() {
    for (String accuser : List.of("B", "C", "D")) {
      assertTrue(suspicion.confirm(accuser, 20 * SECOND));
    }
    assertTrue(suspicion.needsProbe(20 * SECOND, SECOND));
    assertEquals(21.0, seconds());
  }

  private double seconds() {
    return suspicion.until() / 1e9;
  }
}
