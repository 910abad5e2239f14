package io.discovery.raft.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.persistent.Member;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Encoding and bounds of bootstrap states and messages. */
class BootstrapStateTest {
  private static final UUID A = new UUID(0, 1);
  private static final UUID B = new UUID(0, 2);
  private static final UUID CLUSTER = new UUID(7, 7);
  private static final BootstrapPlan PLAN =
      new BootstrapPlan(A, 3, CLUSTER, List.of(voter(B, "b:8300"), voter(A, "a:8300")));

  private static Member voter(UUID id, String address) {
    return new Member(id, address, Member.Suffrage.VOTER);
  }

  private static BootstrapState largest() {
    List<Member> members = new ArrayList<>();
    for (int i = 1; i <= 9; i++) {
      members.add(voter(new UUID(0, i), (char) ('a' + i) + "x".repeat(299)));
    }
    BootstrapState state =
        BootstrapState.fresh(A).accepting(new BootstrapPlan(A, 9, CLUSTER, members));
    for (int i = 1; i <= BootstrapState.MAX_REFUSED; i++) {
      state = state.refusing(new UUID(9, i), i);
    }
    Set<UUID> replaced = new HashSet<>();
    for (int i = 1; i <= BootstrapState.MAX_REPLACED; i++) {
      replaced.add(new UUID(8, i));
    }
    return state.belongingTo(CLUSTER, replaced).replacedBy(new UUID(8, 9));
  }

  @Test
  void aStateSurvivesEncodingAndDecoding() {
    for (BootstrapState each :
        List.of(
            BootstrapState.fresh(A),
            BootstrapState.member(A, CLUSTER),
            BootstrapState.fresh(B).accepting(PLAN),
            BootstrapState.fresh(B).accepting(PLAN).belongingTo(CLUSTER, Set.of()),
            BootstrapState.fresh(A).accepting(PLAN).withdrawing(PLAN).refusing(B, 5).refusing(B, 4),
            BootstrapState.rebuilt(A, CLUSTER, BootstrapState.member(B, new UUID(8, 8))),
            BootstrapState.member(A, CLUSTER).replacedBy(new UUID(8, 8)),
            largest())) {
      assertEquals(each, BootstrapState.decode(each.encode()));
    }
  }

  @Test
  void theLargestStateHasTheDocumentedSize() {
    assertEquals(3853, largest().encode().length);
  }

  @Test
  void aPeerStatusSurvivesEncodingAndDecoding() {
    BootstrapState large = largest();
    PeerStatus largest =
        new PeerStatus(
            A,
            7,
            "a".repeat(300),
            "d".repeat(100),
            9,
            CLUSTER,
            large.promise(),
            large.refused(),
            Set.of(A, B),
            large.replaces());
    for (PeerStatus each :
        List.of(
            new PeerStatus(A, -1, "a:8300", "dc1", 3, null, null, Map.of(), Set.of()),
            new PeerStatus(B, 1, "b:8300", "", 1, null, PLAN, Map.of(A, 2L), Set.of(A)),
            largest)) {
      assertEquals(each, PeerStatus.decode(each.encode()));
      assertTrue(each.encode().length < PeerStatus.MAX_BYTES);
    }
  }

  @Test
  void truncatedExtendedAndNewerStatesAreRefused() {
    byte[] whole = BootstrapState.fresh(B).accepting(PLAN).encode();
    for (int length = 0; length < whole.length; length++) {
      byte[] cut = Arrays.copyOf(whole, length);
      assertThrows(IllegalArgumentException.class, () -> BootstrapState.decode(cut));
    }
    byte[] longer = Arrays.copyOf(whole, whole.length + 1);
    assertThrows(IllegalArgumentException.class, () -> BootstrapState.decode(longer));
    byte[] newer = whole.clone();
    newer[0]++;
    IllegalArgumentException e =
        assertThrows(IllegalArgumentException.class, () -> BootstrapState.decode(newer));
    assertEquals(
        "the bootstrap state has format 2, but this version of discovery supports only format 1",
        e.getMessage());
  }

  @Test
  void aPlanNamesEachServerAndEachAddressOnce() {
    for (List<Member> members :
        List.of(
            List.<Member>of(),
            List.of(voter(A, "a:8300"), voter(A, "b:8300")),
            List.of(voter(A, "a:8300"), voter(B, "a:8300")),
            List.of(voter(A, "")),
            List.of(voter(B, "b:8300")),
            List.of(new Member(A, "a:8300", Member.Suffrage.LEARNER)))) {
      assertThrows(IllegalArgumentException.class, () -> new BootstrapPlan(A, 1, CLUSTER, members));
    }
    assertThrows(
        IllegalArgumentException.class,
        () -> new BootstrapPlan(A, 0, CLUSTER, List.of(voter(A, "a:8300"))));
  }

  @Test
  void noPlanIsAcceptedWhoseRefusalCouldNotBeStored() {
    BootstrapState state = BootstrapState.fresh(B);
    for (int i = 1; i < BootstrapState.MAX_REFUSED; i++) {
      state = state.refusing(new UUID(9, i), i);
    }
    assertTrue(state.hasCapacityFor(A));
    assertFalse(
        state.accepting(PLAN).hasCapacityFor(B),
        "the last entry is reserved for the refusal of the promised plan");
    assertTrue(state.accepting(PLAN).hasCapacityFor(A));
    assertTrue(state.accepting(PLAN).hasCapacityFor(new UUID(9, 1)));
    assertFalse(state.accepting(PLAN).withdrawing(PLAN).hasCapacityFor(B));
  }
}
