package io.discovery.raft.bootstrap;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.persistent.Configuration;
import io.discovery.raft.persistent.Member;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** How one server reacts to single inputs. */
class BootstrapTest {
  private static final long SECOND = 1_000_000_000L;
  private static final UUID SELF = new UUID(0, 5);
  private static final UUID A = new UUID(0, 1);
  private static final UUID B = new UUID(0, 2);
  private static final UUID CLUSTER = new UUID(7, 7);

  private Bootstrap server = server(BootstrapState.fresh(SELF), 2);

  private static Bootstrap server(BootstrapState found, int expect, String... addresses) {
    return new Bootstrap(
        new Settings(SELF, "self:1", "dc1", expect, List.of(addresses), 42), found);
  }

  private static Member voter(UUID id, String address) {
    return new Member(id, address, Member.Suffrage.VOTER);
  }

  private static BootstrapPlan plan(UUID proposer, long number, String addressOfSelf) {
    return new BootstrapPlan(
        proposer,
        number,
        new UUID(proposer.getLeastSignificantBits(), number),
        List.of(
            voter(proposer, "p" + proposer.getLeastSignificantBits() + ":1"),
            voter(SELF, addressOfSelf)));
  }

  private static PeerStatus peerStatus(
      UUID id, @Nullable UUID cluster, @Nullable BootstrapPlan promise) {
    String address = "p" + id.getLeastSignificantBits() + ":1";
    return new PeerStatus(id, 1, address, "dc1", 2, cluster, promise, Map.of(), Set.of());
  }

  private static BootstrapState stored(Output output) {
    return Objects.requireNonNull(output.persist());
  }

  @Test
  void anAcceptedPlanIsReportedOnceItIsDurable() {
    BootstrapPlan plan = plan(A, 1, "self:1");
    Output output = server.step(0, new Input.Queried(peerStatus(A, null, plan)));
    assertEquals(plan, stored(output).promise());
    assertNull(Objects.requireNonNull(output.reply()).promise());
    output = server.step(1, new Input.Queried(peerStatus(A, null, plan)));
    assertNull(output.persist(), "a state is being stored");
    output = server.step(2, new Input.Persisted());
    assertEquals(plan, server.durableState().promise());
    assertNull(server.durableState().cluster());
    assertEquals(plan.cluster(), stored(output).cluster());
    output = server.step(3, new Input.Persisted());
    assertEquals(new FormedCluster(plan.cluster(), plan.configuration()), output.formed());
    assertNull(server.step(4, new Input.TimePassed()).formed(), "reported only once");
  }

  @Test
  void aPlanWithOtherSettingsIsRefused() {
    for (PeerStatus unusable :
        List.of(
            peerStatus(A, null, plan(A, 1, "other:1")),
            new PeerStatus(A, 1, "p1:1", "dc2", 2, null, plan(A, 1, "self:1"), Map.of(), Set.of()),
            peerStatus(
                A,
                null,
                new BootstrapPlan(
                    A,
                    1,
                    CLUSTER,
                    List.of(voter(A, "p1:1"), voter(B, "p2:1"), voter(SELF, "self:1")))))) {
      Bootstrap server = server(BootstrapState.fresh(SELF), 2);
      assertEquals(
          BootstrapState.fresh(SELF).refusing(A, 1),
          stored(server.step(0, new Input.Queried(unusable))));
    }
  }

  @Test
  void noPlanIsAcceptedOnceAClusterIsKnown() {
    Output output = server.step(0, new Input.Queried(peerStatus(B, CLUSTER, null)));
    assertEquals(new JoinableCluster(CLUSTER, "p2:1"), output.join());
    output = server.step(1, new Input.Queried(peerStatus(A, null, plan(A, 3, "self:1"))));
    assertEquals(BootstrapState.fresh(SELF).refusing(A, 3), stored(output));
  }

  @Test
  void aServerWithAPromiseDoesNotJoinACluster() {
    BootstrapState found = BootstrapState.fresh(SELF).accepting(plan(A, 1, "self:1"));
    server = server(found, 2);
    Output output = server.step(0, new Input.Queried(peerStatus(B, CLUSTER, null)));
    assertNull(output.join());
    assertNull(server.step(1, new Input.Join(CLUSTER)).persist());
    assertTrue(server.statusText().contains("cluster " + CLUSTER + " is at p2:1"));
  }

  @Test
  void aServerThatJoinedBelongsToTheClusterForEver() {
    var _ = server.step(0, new Input.Queried(peerStatus(B, CLUSTER, null)));
    assertEquals(
        BootstrapState.member(SELF, CLUSTER), stored(server.step(1, new Input.Join(CLUSTER))));
    Output output = server.step(2, new Input.Persisted());
    assertEquals(new FormedCluster(CLUSTER, Configuration.NONE), output.formed());
    assertNull(
        server.step(3, new Input.Join(new UUID(8, 8))).persist(),
        "it belongs to a cluster already");
    output = server.step(4, new Input.Queried(peerStatus(A, null, plan(A, 1, "self:1"))));
    assertNull(output.persist());
    assertEquals(
        CLUSTER, Objects.requireNonNull(output.reply()).cluster(), "this refuses the plan");
  }

  @Test
  void aMemberReportsServersOfAnotherCluster() {
    server = server(BootstrapState.member(SELF, CLUSTER), 2, "p2:1");
    Output output = server.step(0, new Input.TimePassed());
    assertEquals(new FormedCluster(CLUSTER, Configuration.NONE), output.formed());
    assertEquals(List.of("p2:1"), output.queries().stream().map(PeerQuery::address).toList());
    UUID other = new UUID(8, 8);
    output = server.step(1, new Input.Answered("p2:1", peerStatus(B, other, null)));
    assertEquals("", output.waiting());
    assertTrue(output.wakeAt() > 40 * SECOND && output.wakeAt() < 80 * SECOND, "polls rarely");
    output = server.step(output.wakeAt(), new Input.TimePassed());
    assertContains(output.waiting(), "p2:1 belongs to cluster " + other);
    assertEquals("", server.statusText());
  }

  private static PeerStatus successor(UUID cluster) {
    return new PeerStatus(
        B, 1, "p2:1", "dc1", 2, cluster, null, Map.of(), Set.of(), Set.of(CLUSTER));
  }

  @Test
  void aServerOfAReplacedClusterTakesNoFurtherPart() {
    server = server(BootstrapState.member(SELF, CLUSTER), 2, "p2:1");
    Output output = server.step(0, new Input.TimePassed());
    assertEquals(
        List.of("p2:1"),
        output.queries().stream().map(PeerQuery::address).toList(),
        "polled at once");
    UUID successor = new UUID(8, 8);
    output = server.step(1, new Input.Answered("p2:1", successor(successor)));
    assertNull(output.replacedBy(), "must be durable first");
    BootstrapState stored2 = stored(output);
    assertEquals(successor, server.step(2, new Input.Persisted()).replacedBy());
    output = server(stored2, 2).step(0, new Input.TimePassed());
    assertEquals(successor, output.replacedBy(), "still replaced after a restart");
    assertNull(output.formed(), "its log must not be opened again");
  }

  @Test
  void aServerThatJoinsARecoveredClusterReportsTheReplacedOne() {
    UUID successor = new UUID(8, 8);
    var _ = server.step(0, new Input.Queried(successor(successor)));
    assertEquals(Set.of(CLUSTER), stored(server.step(1, new Input.Join(successor))).replaces());
  }

  @Test
  void oneQueryToAnAddressIsInProgressUntilItCountsAsLost() {
    server = server(BootstrapState.fresh(SELF), 2, "a:1", "b:1");
    assertEquals(2, server.step(0, new Input.TimePassed()).queries().size());
    Output output = server.step(1, new Input.Unreachable("a:1", "connection refused"));
    assertTrue(output.wakeAt() < 2 * SECOND);
    output = server.step(output.wakeAt(), new Input.TimePassed());
    assertEquals(List.of("a:1"), output.queries().stream().map(PeerQuery::address).toList());
    output = server.step(10 * SECOND, new Input.TimePassed());
    assertTrue(output.queries().stream().map(PeerQuery::address).toList().contains("b:1"));
    assertEquals(
        "found 1 of 2 servers; waiting for 1 more with bootstrap_expect 2 in datacenter dc1; tried"
            + " a:1 (connection refused), b:1 (no answer within 10 s)",
        output.waiting());
  }

  @Test
  void aServerThatExpectsNoneFormsNoClusterButJoinsOne() {
    server = server(BootstrapState.fresh(SELF), 0);
    PeerStatus same = new PeerStatus(B, 1, "p2:1", "dc1", 0, null, null, Map.of(), Set.of());
    assertEquals(same, PeerStatus.decode(same.encode()));
    for (int second = 0; second < 60; second++) {
      assertNull(server.step(second * SECOND, new Input.Queried(same)).persist());
    }
    assertContains(server.statusText(), "waits to join an existing cluster");
    PeerStatus proposer = peerStatus(A, null, plan(A, 1, "self:1"));
    assertNull(stored(server.step(60 * SECOND, new Input.Queried(proposer))).promise());
    var _ = server.step(61 * SECOND, new Input.Persisted());
    assertEquals(CLUSTER, stored(server.step(62 * SECOND, new Input.Join(CLUSTER))).cluster());
  }

  @Test
  void aServerRecognizesItsOwnAddress() {
    server = server(BootstrapState.fresh(SELF), 2, "localhost:1");
    PeerStatus own = server.step(0, new Input.TimePassed()).queries().getFirst().peerStatus();
    var _ = server.step(1, new Input.Answered("localhost:1", own));
    assertContains(server.statusText(), "tried no server");
    assertLacks(server.statusText(), "copied");
  }

  @Test
  void aStateThatCouldNotBeStoredIsStoredAgainAfterASecond() {
    PeerStatus peerStatus = peerStatus(A, null, plan(A, 1, "self:1"));
    assertNotNull(server.step(0, new Input.Queried(peerStatus)).persist());
    Output output = server.step(1, new Input.NotPersisted("disk full"));
    assertNull(output.persist());
    assertTrue(
        server
            .statusText()
            .contains("this server cannot accept a plan to form the cluster: disk full"));
    assertEquals(SECOND + 1, output.wakeAt());
    assertNotNull(server.step(output.wakeAt(), new Input.TimePassed()).persist());
  }

  @Test
  void aServerThatCannotStoreARefusalNeitherAcceptsNorRefuses() {
    BootstrapState memory = BootstrapState.fresh(SELF);
    for (int i = 1; i <= BootstrapState.MAX_REFUSED; i++) {
      memory = memory.refusing(new UUID(9, i), i);
    }
    server = server(memory, 2);
    Output output = server.step(0, new Input.Queried(peerStatus(A, null, plan(A, 1, "self:1"))));
    assertNull(output.persist());
    assertContains(server.statusText(), "cannot store more refusals");
  }

  @Test
  void decreasingTimeAndTheStateOfAnotherServerAreRejected() {
    var _ = server.step(5, new Input.TimePassed());
    assertThrows(IllegalStateException.class, () -> server.step(4, new Input.TimePassed()));
    assertThrows(IllegalArgumentException.class, () -> server(BootstrapState.fresh(A), 2));
  }

  @Test
  void settingsOutOfBoundsAreRefusedWithTheirValue() {
    for (int expect : new int[] {-1, 10}) {
      IllegalArgumentException e =
          assertThrows(
              IllegalArgumentException.class, () -> server(BootstrapState.fresh(SELF), expect));
      assertEquals("bootstrap_expect is 0 to 9, not " + expect, e.getMessage());
    }
  }

  @Test
  void reportedAddressesAreAllTriedBeforeAPlanIsProposed() {
    assertEquals(List.of(), server.step(0, new Input.TimePassed()).queries());
    Output output = server.step(1, new Input.Discovered(List.of("p1:1", "p2:1", "self:1")));
    assertEquals(
        List.of("p1:1", "p2:1"), output.queries().stream().map(PeerQuery::address).toList());
    output = server.step(2, new Input.Answered("p1:1", peerStatus(A, null, null)));
    assertNull(output.persist(), "the other address may belong to a member of a cluster");
    output = server.step(3, new Input.Answered("p2:1", peerStatus(B, CLUSTER, null)));
    assertNull(output.persist());
    assertEquals(new JoinableCluster(CLUSTER, "p2:1"), output.join());
  }

  @Test
  void aMemberDoesNotPollReportedAddresses() {
    server = server(BootstrapState.member(SELF, CLUSTER), 2);
    assertEquals(List.of(), server.step(0, new Input.Discovered(List.of("p1:1"))).queries());
    assertEquals(List.of(), server.step(1, new Input.Discovered(List.of("p2:1"))).queries());
  }
}
