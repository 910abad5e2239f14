package io.discovery.catalog.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.Command;
import io.discovery.catalog.History;
import io.discovery.catalog.StateSize;
import io.discovery.catalog.apply.RestoreSource;
import io.discovery.catalog.registry.CheckStatus;
import io.discovery.catalog.registry.Service;
import org.junit.jupiter.api.Test;

/** The copies of tags in checks are bounded, and count towards the size of the state. */
class TagLimitTest {
  private static final int CHECKS = 10;

  private final History history = new History();

  private Command.Result register(int tagLength, int check) {
    Service service = Service.of("wide", "wide", 80, "x".repeat(tagLength));
    return history
        .apply(
            History.register(
                "n1", service, History.check("c" + check, "wide", CheckStatus.PASSING)))
        .result();
  }

  @Test
  void neitherAnotherCheckNorLongerTagsPassTheLimit() {
    for (int check = 0; check < CHECKS; check++) {
      assertEquals(Command.Result.DONE, register(100_000, check));
    }
    assertInstanceOf(Command.Result.Refused.class, register(100_000, CHECKS));
    assertInstanceOf(Command.Result.Refused.class, register(110_000, 0));
    assertEquals(Command.Result.DONE, register(100_000, 0));
    assertTrue(RestoreSource.bytes(history.now()).length <= StateSize.of(history.now()).total());
  }
}
