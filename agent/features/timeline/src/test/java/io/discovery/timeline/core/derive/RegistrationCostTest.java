package io.discovery.timeline.core.derive;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.discovery.catalog.AppliedEntry;
import io.discovery.catalog.Command;
import io.discovery.catalog.codec.CommandCodec;
import io.discovery.catalog.registry.CheckStatus;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

/**
 * Limits the work of every server for one registration. Allocated bytes stand for it, because they
 * do not depend on the machine's load. The limits are for interpreted code, which allocates most.
 */
class RegistrationCostTest {
  private static final int NODES = 200;
  private static final int REGISTRATIONS = 1_000;
  private static final long MOST_BYTES_TO_APPLY = 11_500;
  private static final long MOST_BYTES_TO_DERIVE = 4_800;

  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private final TestLog log = new TestLog(false);
  private final Derivation derivation = new Derivation(false);

  private record Cost(long toApply, long toDerive) {}

  private Cost register(int number) {
    String id = "service-" + number;
    Command command =
        TestLog.register(
            "node-" + (number % NODES),
            TestLog.service(id, id, 1, 0),
            TestLog.check("service:" + id, id, CheckStatus.PASSING, ""));
    byte[] payload = CommandCodec.encode(1, command);
    long begun = threads.getCurrentThreadAllocatedBytes();
    AppliedEntry entry =
        log.entry(CommandCodec.decode(payload, log.state.parts()).command(), TestLog.NOW);
    long applied = threads.getCurrentThreadAllocatedBytes();
    var _ = derivation.of(entry);
    return new Cost(applied - begun, threads.getCurrentThreadAllocatedBytes() - applied);
  }

  @Test
  void oneMoreInstanceCostsLittle() {
    for (int i = 0; i < REGISTRATIONS; i++) {
      var _ = register(i);
    }

    Cost cost = register(REGISTRATIONS);

    assertTrue(cost.toApply() <= MOST_BYTES_TO_APPLY, cost::toString);
    assertTrue(cost.toDerive() <= MOST_BYTES_TO_DERIVE, cost::toString);
  }
}
