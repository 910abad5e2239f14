package io.discovery.raft.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Member;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Which surviving log a cluster is recovered from. */
class ClusterRecoveryTest {
  private static final UUID CLUSTER = new UUID(9, 9);
  private static final UUID A = new UUID(0, 1);
  private static final UUID B = new UUID(0, 2);
  private static final UUID C = new UUID(0, 3);
  private static final Configuration THREE = Configuration.of(List.of(A, B, C));

  private static SurvivingServer whole(UUID server, long lastTerm, long lastIndex) {
    return new SurvivingServer(
        "/" + server, server, CLUSTER, lastTerm, lastTerm, lastIndex, THREE, true);
  }

  private static SurvivingServer damaged(UUID server, long lastTerm, long lastIndex) {
    return new SurvivingServer(
        "/" + server, server, CLUSTER, lastTerm, lastTerm, lastIndex, THREE, false);
  }

  @Test
  void aLaterLastTermWinsOverMoreEntries() {
    assertEquals(
        B, ClusterRecovery.of(List.of(whole(A, 4, 150), whole(B, 5, 100))).best().server());
    assertEquals(
        A, ClusterRecovery.of(List.of(whole(A, 5, 101), whole(B, 5, 100))).best().server());
  }

  @Test
  void ofTwoLogsWithTheSameLastEntryTheCompleteOneIsUsed() {
    assertEquals(
        B, ClusterRecovery.of(List.of(damaged(A, 5, 100), whole(B, 5, 100))).best().server());
  }

  @Test
  void indexAndTermContinueAboveThoseOfAllServers() {
    SurvivingServer candidate = new SurvivingServer("/c", C, CLUSTER, 9, 3, 20, THREE, true);
    ClusterRecovery recovery =
        ClusterRecovery.of(List.of(whole(A, 4, 150), whole(B, 5, 100), candidate));
    assertEquals(150 + ClusterRecovery.SKIPPED, recovery.index());
    assertEquals(10, recovery.term());
  }

  @Test
  void nothingIsLostIfAMajorityOfTheLogsIsComplete() {
    ClusterRecovery two = ClusterRecovery.of(List.of(whole(A, 5, 100), whole(B, 5, 90)));
    assertTrue(two.lossless());
    assertEquals(List.of(C), two.missing().stream().map(Member::id).toList());
    assertFalse(ClusterRecovery.of(List.of(whole(A, 5, 100))).lossless());
    assertFalse(ClusterRecovery.of(List.of(whole(A, 5, 100), damaged(B, 5, 90))).lossless());
    assertFalse(
        ClusterRecovery.of(List.of(whole(A, 5, 100), whole(A, 5, 90))).lossless(),
        "two copies of one server are one server");
  }

  @Test
  void theRecoveredClusterHasOneMemberAndTheSameFeatureLevel() {
    Configuration levelled = new Configuration(THREE.members(), 7);
    SurvivingServer only = new SurvivingServer("/a", A, CLUSTER, 5, 5, 100, levelled, true);
    Configuration next =
        ClusterRecovery.of(List.of(only)).configuration(new UUID(7, 7), "10.0.0.1:8300");
    assertEquals(List.of(new UUID(7, 7)), next.voters());
    assertEquals(7, next.featureLevel());
  }

  @Test
  void serversOfDifferentClustersAreRejected() {
    SurvivingServer other = new SurvivingServer("/b", B, new UUID(8, 8), 5, 5, 100, THREE, true);
    assertThrows(
        IllegalArgumentException.class, () -> ClusterRecovery.of(List.of(whole(A, 5, 100), other)));
  }
}
