package io.discovery.acl;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.acl.Permissions.BuiltIn;
import org.junit.jupiter.api.Test;

/** Guessing is slow, and harms no client that has a token. */
class LoginLimitTest {
  private final LoginLimit limit = new LoginLimit();

  private static Identity token(String accessor) {
    return new Identity(BuiltIn.NONE, BuiltIn.ALL, accessor, Identity.NEVER);
  }

  @Test
  void afterTooManyGuessesEvenARightOneIsRefusedForAMinute() {
    assertTrue(limit.allows("a", "used", token("1"), 0));
    for (int i = 0; i < LoginLimit.MAX_FAILURES; i++) {
      assertTrue(limit.allows("a", "guess" + i, Identity.UNKNOWN, 0));
    }
    assertFalse(limit.allows("a", "right", token("2"), 59_999));
    assertTrue(limit.allows("a", "used", token("1"), 59_999));
    assertTrue(limit.allows("b", "right", token("2"), 59_999));
    assertTrue(limit.allows("a", "right", token("2"), 60_000));
  }

  @Test
  void oneOutdatedTokenCountsOnce() {
    for (int i = 0; i < 10 * LoginLimit.MAX_FAILURES; i++) {
      assertTrue(limit.allows("a", "deleted", Identity.UNKNOWN, 0));
    }
  }
}
