package io.discovery.snapshots;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.snapshots.SnapshotPolicy.Input;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Decisions on when a snapshot is due, how large it may be, and which older snapshots are removed.
 */
class SnapshotPolicyTest {
  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final long NOW = 1_000 * DAY;
  private static final long PLENTY = 1L << 40;
  private static final String HERE = "here";
  private static final String LOST = "lost";

  private final SnapshotPolicy policy = new SnapshotPolicy(Duration.ofDays(1), 3);

  private static StoredSnapshot one(String name, long daysAgo, String cluster, long bytes) {
    return new StoredSnapshot(name, NOW - daysAgo * DAY, bytes, 1, cluster, true);
  }

  private static StoredSnapshot damaged(String name, long daysAgo) {
    return new StoredSnapshot(name, NOW - daysAgo * DAY, 1, 1, "", false);
  }

  private static Input input(long free, List<StoredSnapshot> stored) {
    return new Input(NOW, stored, free, HERE);
  }

  @Test
  void aSnapshotIsDueADayAfterTheLastIntactOne() {
    assertEquals(0, policy.dueAt(NOW, List.of()));
    List<StoredSnapshot> stored =
        List.of(damaged("c", 0), one("b", 1, HERE, 1), one("a", 2, HERE, 1));
    assertEquals(NOW, policy.dueAt(NOW, stored));
    assertEquals(NOW + DAY, policy.dueAt(NOW, List.of(one("a", 0, LOST, 1))));
  }

  @Test
  void aSnapshotIsOverdueOnlyAfterTheGracePeriod() {
    List<StoredSnapshot> stored = List.of(one("a", 1, HERE, 1));
    assertFalse(policy.isOverdue(NOW, stored));
    assertTrue(policy.isOverdue(NOW + SnapshotPolicy.GRACE_MILLIS, stored));
    assertTrue(policy.isOverdue(NOW, List.of()));
  }

  @Test
  void repeatedRestoresRemoveOnlyOldSnapshotsOfTheirKind() {
    List<StoredSnapshot> stored = new ArrayList<>();
    for (int restore = 0; restore < 9; restore++) {
      stored.add(one(restore + "-before-restore", 0, HERE, 1));
    }
    stored.add(one("old-before-restore", 4, HERE, 1));
    stored.add(one("daily", 5, HERE, 1));
    assertEquals(List.of("old-before-restore"), policy.surplus(input(PLENTY, stored)));
  }

  @Test
  void theOldestSnapshotsBeyondTheNumberToKeepAreRemoved() {
    List<StoredSnapshot> stored = new ArrayList<>();
    for (int day = 0; day < 5; day++) {
      stored.add(one("d" + day, day, HERE, 1));
    }
    assertEquals(List.of("d3", "d4"), policy.surplus(input(PLENTY, stored)));
  }

  @Test
  void snapshotsOfANewClusterDoNotDisplaceThoseOfALostOne() {
    List<StoredSnapshot> stored = new ArrayList<>();
    for (int day = 0; day < 4; day++) {
      stored.add(one("new" + day, day, HERE, 1));
      stored.add(one("old" + day, 100 + day, LOST, 1));
    }
    assertEquals(List.of("new3", "old3"), policy.surplus(input(PLENTY, stored)));
  }

  @Test
  void snapshotsUseAQuarterOfTheDiskAndTheNewestIsAlwaysKept() {
    List<StoredSnapshot> stored =
        List.of(one("d0", 0, HERE, 100), one("d1", 1, HERE, 100), one("d2", 2, HERE, 100));
    assertEquals(List.of(), policy.surplus(input(900, stored)));
    assertEquals(List.of("d2"), policy.surplus(input(700, stored)));
    assertEquals(List.of("d1", "d2"), policy.surplus(input(0, stored)));
  }

  @Test
  void aNewSnapshotMayUseAQuarterOfTheDiskAndHalfOfTheFreeSpace() {
    assertEquals(250, policy.maxBytes(input(1_000, List.of())));
    assertEquals(250, policy.maxBytes(input(800, List.of(one("a", 1, HERE, 200)))));
    assertEquals(50, policy.maxBytes(input(100, List.of(one("a", 1, HERE, 900)))));
  }

  @Test
  void aSnapshotFromTheFutureDoesNotCountAsTheNewest() {
    StoredSnapshot wrong = one("wrong", -400, HERE, 1);
    assertEquals(0, policy.dueAt(NOW, List.of(wrong)));
    List<StoredSnapshot> stored =
        List.of(wrong, one("a", 0, HERE, 1), one("b", 1, HERE, 1), one("c", 2, HERE, 1));
    assertEquals(List.of("wrong"), policy.surplus(input(PLENTY, stored)));
  }

  @Test
  void damagedSnapshotsDoNotDisplaceIntactOnes() {
    List<StoredSnapshot> stored =
        List.of(damaged("x", 0), one("a", 1, HERE, 1), one("b", 2, HERE, 1), one("c", 3, HERE, 1));
    assertEquals(List.of(), policy.surplus(input(PLENTY, stored)));
  }
}
