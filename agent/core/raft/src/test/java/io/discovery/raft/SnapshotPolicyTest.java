package io.discovery.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.log.LogSizes;
import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Entry;
import io.discovery.raft.persistent.HardState;
import io.discovery.raft.persistent.RestoredState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a snapshot is due. */
class SnapshotPolicyTest {
  private static final int ENTRY_BYTES = 1 << 20;

  /** Mebibytes of log after which a snapshot is due, if the last one had this size. */
  private static long dueAfter(long lastMebibytes) {
    SnapshotPolicy policy =
        new SnapshotPolicy(
            Limits.DEFAULT,
            new RestoredState(
                new HardState(1, null, false),
                1,
                1,
                lastMebibytes << 20,
                Configuration.NONE,
                List.of()));
    byte[] payload = new byte[ENTRY_BYTES];
    long entries = 0;
    while (!policy.isWanted(0)) {
      entries++;
      policy.committed(new Entry(Entry.Kind.COMMAND, 1, 1 + entries, payload));
    }
    return entries;
  }

  @Test
  void theLogGrowsWithTheStateButNotToItsLimit() {
    assertEquals(8, dueAfter(1));
    assertEquals(100, dueAfter(100));
    assertTrue(dueAfter(100_000) << 20 <= LogSizes.DEFAULT.totalBytes() / 2);
  }

  /**
   * No entry can be committed before the follower has the snapshot, so the next attempt must not
   * wait for one.
   */
  @Test
  void aFailedSnapshotForAWaitingFollowerIsTriedAgainAfterAPause() {
    SnapshotPolicy policy =
        new SnapshotPolicy(
            Limits.DEFAULT,
            new RestoredState(
                new HardState(1, null, false), 1, 1, 1, Configuration.NONE, List.of()));
    policy.need();
    assertTrue(policy.isWanted(0));
    policy.begin(new Output.SnapshotWanted(1, 1, Configuration.NONE));
    policy.failed(7);
    policy.need();
    assertFalse(policy.isWanted(7));
    assertTrue(policy.isWanted(7 + SnapshotPolicy.RETRY_NANOS));
  }
}
