package io.discovery.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.RestoredState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Bounds, snapshots and wrong calls, for which transcripts would be too long. */
class RaftCoreTest {
  private static final UUID SELF = new UUID(1, 1);
  private static final long ENTRIES = Limits.DEFAULT.snapshotEntries();

  private final RaftCore core = new RaftCore(SELF, RestoredState.nothing());
  private long lastRequested;

  private Output step(Input input) {
    Output output = core.step(0, input);
    if (output.persist() != null) {
      lastRequested = output.persist().index();
    }
    return output;
  }

  private void lead() {
    step(new Input.TimePassed());
    step(new Input.Persisted(1, 0));
  }

  /** Reports that all requests are durable. */
  private Output persistAll() {
    return step(new Input.Persisted(1, lastRequested));
  }

  private boolean persistAndApplyAll() {
    persistAll();
    return step(new Input.Applied(lastRequested)).snapshot() != null;
  }

  private static Input.Propose propose(int count, int bytes) {
    List<Proposal> batch = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      batch.add(new Proposal(i, new byte[bytes]));
    }
    return new Input.Propose(batch);
  }

  private static Outcome.Reason refusal(Output output) {
    Outcome outcome = output.outcomes().getLast().outcome();
    return assertInstanceOf(Outcome.Rejected.class, outcome).reason();
  }

  @Test
  void proposalsBeyondTheBoundAreRefusedUntilSomeAreCommitted() {
    lead();
    Output output = step(propose(Proposals.MAX_COUNT + 3, 10));
    assertEquals(3, output.outcomes().size());
    assertEquals(Outcome.Reason.BUSY, refusal(output));
    assertEquals(Proposals.MAX_COUNT, Objects.requireNonNull(output.persist()).entries().size());
    assertEquals(Proposals.MAX_COUNT, persistAll().outcomes().size());
    assertTrue(step(propose(1, 10)).outcomes().isEmpty());
  }

  @Test
  void proposalsBeyondTheByteBoundAreRefused() {
    lead();
    int fit = (int) (Proposals.MAX_BYTES / RaftCore.MAX_PAYLOAD_BYTES);
    Output output = step(propose(fit + 1, RaftCore.MAX_PAYLOAD_BYTES));
    assertEquals(1, output.outcomes().size());
    assertEquals(Outcome.Reason.BUSY, refusal(output));
  }

  @Test
  void aPayloadLongerThanAnEntryMayBeIsRefused() {
    lead();
    assertEquals(
        Outcome.Reason.TOO_LARGE, refusal(step(propose(1, RaftCore.MAX_PAYLOAD_BYTES + 1))));
  }

  @Test
  void aSnapshotIsRequestedOnceWhenTheLogIsLongEnough() {
    lead();
    long entries = 0;
    boolean wanted = false;
    long wantedAt = 0;
    while (!wanted) {
      step(propose(1000, 10));
      wanted = persistAndApplyAll();
      wantedAt = lastRequested;
      entries += 1000;
    }
    assertTrue(entries >= ENTRIES - 1 && entries <= ENTRIES + 1000);
    step(propose(1000, 10));
    assertFalse(persistAndApplyAll());
    step(new Input.SnapshotTaken(wantedAt, 1000));
    step(propose(1000, 10));
    assertFalse(persistAndApplyAll());
  }

  @Test
  void aFailedSnapshotIsTriedAgainSomeEntriesLater() {
    lead();
    while (!proposeAndApply(1000)) {
      assertTrue(lastRequested < 2 * ENTRIES);
    }
    assertFalse(step(new Input.SnapshotFailed()).snapshot() != null);
    assertFalse(proposeAndApply((int) (ENTRIES / SnapshotPolicy.RETRY_SHARE) - 1));
    assertTrue(proposeAndApply(1));
  }

  private boolean proposeAndApply(int proposals) {
    step(propose(proposals, 10));
    return persistAndApplyAll();
  }

  @Test
  void noSnapshotOfALargeStateIsTakenForAShortLog() {
    SnapshotPolicy policy =
        new SnapshotPolicy(
            Limits.DEFAULT,
            new RestoredState(
                new HardState(1, SELF, false), 1, 1, 1L << 30, Configuration.NONE, List.of()));
    for (long i = 0; i < 2 * ENTRIES; i++) {
      policy.committed(new Entry(Entry.Kind.COMMAND, 1, i + 1, new byte[10]));
    }
    assertFalse(policy.isWanted(0));
  }

  @Test
  void wrongCallsAreRejected() {
    lead();
    assertThrows(IllegalStateException.class, () -> step(new Input.Persisted(1, 99)));
    assertThrows(IllegalStateException.class, () -> step(new Input.Applied(99)));
    assertThrows(IllegalStateException.class, () -> core.step(-1, new Input.TimePassed()));
    assertThrows(
        IllegalStateException.class,
        () ->
            new RestoredState(
                new HardState(1, SELF, false),
                0,
                0,
                0,
                Configuration.NONE,
                List.of(Entry.termStart(1, 2))));
  }
}
