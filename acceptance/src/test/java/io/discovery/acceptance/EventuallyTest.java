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
            "it ends well",
            () ->
                new Command.Finished(looks.getAndIncrement() == 0 ? 9 : 0, "", "").requireSuccess(),
            _ -> true);
    assertEquals(0, seen.status());
    assertEquals(2, looks.get());
    assertThrows(
        AssertionError.class,
        () ->
            Eventually.awaitTrue(
                "it is right",
                () -> {
                  looks.incrementAndGet();
                  throw new AssertionError("it never will be");
                }));
    assertEquals(3, looks.get());
  }
}
