package io.discovery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EventuallyTest {
  @Test
  void temporaryFailuresArePolledAgainAndAssertionErrorsEndTheWait() {
    AtomicInteger looks = new AtomicInteger();
    Command.Finished seen =
        Eventually.await(
            "the probe succeeds",
            () ->
                new Command.Finished(looks.getAndIncrement() == 0 ? 9 : 0, "", "").requireSuccess(),
            _ -> true);
    assertEquals(0, seen.status());
    assertEquals(2, looks.get());
    assertThrows(
        AssertionError.class,
        () ->
            Eventually.awaitTrue(
                "the condition holds",
                () -> {
                  looks.incrementAndGet();
                  throw new AssertionError("permanent failure");
                }));
    assertEquals(3, looks.get());
  }
}
