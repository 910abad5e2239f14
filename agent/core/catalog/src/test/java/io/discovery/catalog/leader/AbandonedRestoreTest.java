package io.discovery.catalog.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.discovery.catalog.Command;
import io.discovery.catalog.Samples;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.codec.StateStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AbandonedRestoreTest {
  private static final long TIMEOUT = AbandonedRestore.TIMEOUT_NANOS;

  private final AbandonedRestore leader = new AbandonedRestore();
  private Snapshot now = Snapshot.EMPTY;

  private void apply(Command command) {
    now = Samples.after(now, command);
  }

  private @Nullable Command step(long at) {
    return leader.step(at, now.restoring());
  }

  @Test
  void anAbandonedRestoreIsEnded() {
    apply(new Command.RestoreBegin("r"));
    assertNull(step(5));
    assertNull(step(5 + TIMEOUT - 1));
    Command end = step(5 + TIMEOUT);
    assertNotNull(end);
    apply(end);
    assertNull(now.restoring());
    assertNull(step(5 + 2 * TIMEOUT));
  }

  @Test
  void aRestoreThatMakesProgressContinues_andSoDoesTheNextOne() {
    byte[] state = StateStream.encode(Snapshot.EMPTY).next();
    apply(new Command.RestoreBegin("r"));
    assertNull(step(0));
    apply(new Command.RestorePart("r", 0, Arrays.copyOf(state, 3)));
    assertNull(step(TIMEOUT));
    apply(new Command.RestoreBegin("another"));
    assertNull(step(2 * TIMEOUT));
    assertNull(step(3 * TIMEOUT - 1));
    assertEquals(new Command.RestoreEnd("another", 0, ""), step(3 * TIMEOUT));
  }
}
