package io.discovery.raft.retry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Which requests are retried, and for how long. */
class RetryPolicyTest {
  private static final long NOW = 5_000;
  private static final RetryPolicy POLICY = RetryPolicy.from(NOW);

  @Test
  void onlyAttemptsWithoutEffectAreRetried() {
    assertTrue(POLICY.pause(NOW, AttemptResult.NO_LEADER, 0) > 0);
    assertEquals(RetryPolicy.NO_MORE, POLICY.pause(NOW, AttemptResult.UNKNOWN, 0));
    assertEquals(RetryPolicy.NO_MORE, POLICY.pause(NOW, AttemptResult.ANSWERED, 0));
  }

  @Test
  void theResultOfACallWithoutAnswerIsUnknownOnceItWasSent() {
    assertEquals(AttemptResult.UNKNOWN, AttemptResult.unanswered(true));
    assertEquals(AttemptResult.NO_LEADER, AttemptResult.unanswered(false));
  }

  @Test
  void noAttemptFollowsWhenNoTimeIsLeft() {
    long end = NOW + RetryPolicy.NANOS;
    long longest = POLICY.pause(NOW, AttemptResult.NO_LEADER, Math.nextDown(1.0));
    assertEquals(RetryPolicy.NO_MORE, POLICY.pause(end - longest, AttemptResult.NO_LEADER, 0));
    assertEquals(0, POLICY.left(end + 1));
  }
}
