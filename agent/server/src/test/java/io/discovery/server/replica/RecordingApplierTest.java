package io.discovery.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.backend.AppliedEntries;
import io.discovery.backend.EarlierStates;
import io.discovery.catalog.AppliedEntry;
import io.discovery.catalog.Command;
import io.discovery.catalog.Origin;
import io.discovery.catalog.Parts;
import io.discovery.catalog.Snapshot;
import io.discovery.catalog.codec.CommandCodec;
import org.junit.jupiter.api.Test;

class RecordingApplierTest {
  private static final Origin ORIGIN = new Origin("certificate ci", "1a2b");
  private static final long OWN_CLOCK = 900;

  private static AppliedEntry applied(long stamp, boolean caughtUp) {
    AppliedEntries entries = new AppliedEntries();
    byte[] payload =
        CommandCodec.stamp(CommandCodec.encode(new Command.KvDeleteTree(""), ORIGIN), 1, stamp);
    var _ =
        new RecordingApplier(
                Parts.NONE, entries, new EarlierStates(), () -> OWN_CLOCK, () -> caughtUp)
            .command(Snapshot.EMPTY, 1, payload);
    return entries.take().getFirst();
  }

  @Test
  void timeAndOriginComeFromTheEntry() {
    assertEquals(500, applied(500, true).wallMillis());
    assertEquals(ORIGIN, applied(500, true).origin());
    assertEquals(applied(500, true), applied(500, false));
  }

  @Test
  void anEntryOfAnOlderLeaderHasATimeUnlessItIsReplayed() {
    assertEquals(OWN_CLOCK, applied(0, true).wallMillis());
    assertEquals(0, applied(0, false).wallMillis());
  }
}
