package io.discovery.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.leader.Reconciliation.MemberStatus;
import io.discovery.fixtures.Await;
import io.discovery.raft.ReadConsistency;
import io.discovery.raft.Status;
import io.discovery.raft.persistent.Member;
import io.discovery.tls.CertificateWatch;
import io.discovery.tls.TestAuthority;
import io.discovery.tls.Tls;
import io.discovery.tls.TlsFiles;
import io.discovery.tls.TlsSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ServerClusterTest {
  @TempDir Path root;

  @Test
  void threeServersFormAClusterAndReadEachOthersWrites() throws Exception {
    try (Fleet fleet = new Fleet(root, 3, 3)) {
      Fleet.Server a = fleet.start(0);
      Fleet.Server b = fleet.start(1);
      Fleet.Server c = fleet.start(2);
      List<Fleet.Server> all = List.of(a, b, c);
      for (int i = 0; i < 30; i++) {
        all.get(i % 3).put("key", "v" + i);
        assertEquals("v" + i, all.get((i + 1) % 3).read("key", ReadConsistency.LEASE));
        assertEquals("v" + i, all.get((i + 2) % 3).read("key", ReadConsistency.QUORUM));
        assertEquals(
            "v" + i, all.get(i % 3).published("key"), "the writing server has published the value");
      }
      assertEquals(3, voters(a));
      assertTrue(fleet.fatal.isEmpty(), fleet.fatal::toString);
    }
  }

  @Test
  void serversWithCertificatesFormAClusterAndExcludeARevokedOne() throws Exception {
    TestAuthority authority = new TestAuthority(Files.createDirectory(root.resolve("ca")));
    List<Tls> all = new ArrayList<>();
    try (Fleet fleet = new Fleet(root, 3, 3)) {
      Set<String> names =
          fleet.ports.stream().map(port -> "s" + port).collect(Collectors.toUnmodifiableSet());
      fleet.certificates =
          name -> {
            Tls tls = certified(authority.issue(name), names);
            all.add(tls);
            return tls;
          };
      fleet.startAll();
      fleet.leader().put("key", "encrypted");
      assertEquals("encrypted", fleet.server(2).read("key", ReadConsistency.QUORUM));
      try (CertificateWatch _ = CertificateWatch.start(all)) {
        authority.revokeLast();
        fleet.await(
            "another server is the leader",
            () -> fleet.server(0).leads() || fleet.server(1).leads());
        fleet.await(
            "the revoked server receives nothing",
            () -> receivesNothing(fleet.server(2), fleet.server(0), fleet.server(1)));
        fleet.server(0).put("key", "without it");
        assertEquals("without it", fleet.server(1).read("key", ReadConsistency.QUORUM));
        assertEquals("encrypted", fleet.server(2).published("key"));
      }
    }
  }

  /**
   * The leader sent messages to the server until then; two followers may never have sent any to
   * each other.
   */
  private static boolean receivesNothing(Fleet.Server one, Fleet.Server... others) {
    return Stream.of(others)
            .mapToLong(
                each -> one.cluster.connections().lastContactMillis(each.cluster.local().self()))
            .filter(since -> since >= 0)
            .min()
            .orElse(0)
        > 2_000;
  }

  static Tls certified(TlsFiles files, Set<String> names) {
    try {
      return Tls.read(
          "server",
          new TlsSettings(files, true, true, true, names, TlsSettings.PROTOCOLS, List.of()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aStoppedLeaderIsReplacedAndCatchesUpAfterItsRestart() throws Exception {
    try (Fleet fleet = new Fleet(root, 3, 3)) {
      fleet.startAll();
      fleet.leader().put("key", "before");
      int stopped = fleet.leaderSlot();
      fleet.stop(stopped);
      int now = fleet.leaderSlot();
      assertNotEquals(stopped, now);
      fleet.leader().put("key", "without it");
      Fleet.Server back = fleet.start(stopped);
      assertEquals("without it", back.read("key", ReadConsistency.QUORUM));
    }
  }

  @Test
  void aFormerLeaderReportsTheTimeSinceItLed() throws Exception {
    try (Fleet fleet = new Fleet(root, 3, 3)) {
      fleet.startAll();
      fleet.leader().put("key", "value");
      int last = fleet.leaderSlot();
      long begun = System.nanoTime();
      fleet.stop((last + 1) % 3);
      fleet.stop((last + 2) % 3);
      Fleet.Server alone = fleet.server(last);
      fleet.await(
          "the server is no longer the leader", () -> !alone.catalog.published().knownLeader());
      long contact = alone.catalog.lastContactMillis();
      long since = (System.nanoTime() - begun) / 1_000_000;
      assertTrue(contact <= since, contact + " of " + since + " ms");
    }
  }

  @Test
  void aClusterKeepsItsDataIfAllServersStop() throws Exception {
    UUID first;
    try (Fleet fleet = new Fleet(root, 3, 3)) {
      fleet.startAll();
      fleet.leader().put("key", "kept");
      first = fleet.leader().cluster.local().self();
      fleet.stopAll();
      boolean same = false;
      for (int i = 0; i < 3; i++) {
        same |= fleet.start(i).cluster.local().self().equals(first);
      }
      assertTrue(same, "a server keeps its id");
      assertEquals("kept", fleet.leader().read("key", ReadConsistency.QUORUM));
    }
  }

  @Test
  void aFourthServerBecomesAVoterAndCanBeRemoved() throws Exception {
    try (Fleet fleet = new Fleet(root, 4, 3)) {
      fleet.startAll();
      fleet.leader().put("key", "value");
      Fleet.Server fourth = fleet.start(3);
      fleet.await("four voters", () -> voters(fourth) == 4);
      assertEquals("value", fourth.read("key", ReadConsistency.QUORUM));
      UUID removed = fourth.cluster.local().self();
      fleet.stop(3);
      Object _ = Fleet.retry(() -> fleet.leader().cluster.leader().remove(removed));
      assertEquals(3, voters(fleet.leader()));
      fleet.leader().put("key", "after");
    }
  }

  @Test
  void successiveLeadersCanLeaveTheCluster() throws Exception {
    try (Fleet fleet = new Fleet(root, 3, 3)) {
      fleet.startAll();
      fleet.leader().put("key", "value");
      for (int left = 2; left > 0; left--) {
        int leaver = fleet.leaderSlot();
        Object _ = Await.result(fleet.leader().cluster.leader().leaveCluster(false));
        fleet.stop(leaver);
        assertEquals(left, voters(fleet.leader()));
        assertEquals("value", fleet.leader().read("key", ReadConsistency.QUORUM));
      }
    }
  }

  @Test
  void allServersInTurnLeaveAndVoteAgainAfterTheirStart() throws Exception {
    try (Fleet fleet = new Fleet(root, 3, 3)) {
      List<ServerMember> members = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        String id = fleet.start(i).cluster.local().self().toString();
        members.add(new ServerMember(id, fleet.addresses.get(i), MemberStatus.ALIVE));
      }
      int first = fleet.leaderSlot();
      for (int i = 0; i < 3; i++) {
        int slot = (first + i) % 3;
        fleet.server(slot).put("key", "before");
        Object _ = Fleet.retry(() -> fleet.server(slot).cluster.leave(false));
        fleet.stop(slot);
        fleet.leader().put("key", "without " + slot);
        Fleet.Server back = fleet.start(slot);
        back.cluster.membership().found(members, Set.of());
        assertEquals("without " + slot, back.read("key", ReadConsistency.QUORUM));
        fleet.await("three voters", () -> votes(back) && voters(fleet.leader()) == 3);
      }
    }
  }

  @Test
  void twoServersCanLeaveAtTheSameTime() throws Exception {
    try (Fleet fleet = new Fleet(root, 5, 5)) {
      List<Fleet.Server> followers = new ArrayList<>();
      for (int i = 0; i < 5; i++) {
        followers.add(fleet.start(i));
      }
      fleet.leader().put("key", "value");
      followers.remove(fleet.leader());
      for (Fleet.Server each : followers) {
        assertEquals("value", each.read("key", ReadConsistency.QUORUM));
      }

      var first = followers.get(0).cluster.leader().leaveCluster(false);
      var second = followers.get(1).cluster.leader().leaveCluster(false);
      Object _ = Await.result(first);
      Object _ = Await.result(second);

      fleet.await("three voters", () -> voters(fleet.leader()) == 3);
    }
  }

  @Test
  void aWipedServerJoinsAsANewServer() throws Exception {
    try (Fleet fleet = new Fleet(root, 3, 3)) {
      fleet.startAll();
      fleet.leader().put("key", "value");
      int wiped = (fleet.leaderSlot() + 1) % 3;
      fleet.stop(wiped);
      Fleet.Server replacement = fleet.start(wiped, root.resolve("new"));
      assertEquals("value", replacement.read("key", ReadConsistency.QUORUM));
      fleet.await("the server is a voter", () -> votes(replacement));
    }
  }

  @Test
  void aMovedServerIsReachedAtItsNewAddress() throws Exception {
    try (Fleet fleet = new Fleet(root, 4, 3)) {
      fleet.startAll();
      int moved = (fleet.leaderSlot() + 1) % 3;
      UUID id = fleet.server(moved).cluster.local().self();
      fleet.stop(moved);
      Fleet.Server restarted = fleet.start(3, root.resolve("s" + moved));
      assertEquals(id, restarted.cluster.local().self());
      fleet.await(
          "the cluster has the new address",
          () -> fleet.addresses.get(3).equals(address(fleet, id)));
      fleet.leader().put("key", "value");
      assertEquals("value", restarted.read("key", ReadConsistency.QUORUM));
    }
  }

  @Test
  void movedServersFindEachOtherThroughTheMembersOfTheDatacenter() throws Exception {
    try (Fleet fleet = new Fleet(root, 6, 3)) {
      fleet.startAll();
      fleet.leader().put("key", "value");
      List<ServerMember> moved = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        String id = fleet.server(i).cluster.local().self().toString();
        moved.add(new ServerMember(id, fleet.addresses.get(i + 3), MemberStatus.ALIVE));
      }
      fleet.stopAll();
      for (int i = 0; i < 3; i++) {
        fleet.start(i + 3, root.resolve("s" + i)).cluster.membership().found(moved, Set.of());
      }
      assertEquals("value", fleet.leader().read("key", ReadConsistency.QUORUM));
      for (ServerMember each : moved) {
        UUID id = UUID.fromString(each.id());
        fleet.await("the log has the new address", () -> each.address().equals(address(fleet, id)));
      }
    }
  }

  @Test
  void aMovedSoleServerStaysLeader() throws Exception {
    try (Fleet fleet = new Fleet(root, 2, 1)) {
      fleet.start(0).put("key", "value");
      UUID id = fleet.server(0).cluster.local().self();
      fleet.stop(0);
      Fleet.Server moved = fleet.start(1, root.resolve("s0"));
      assertEquals("value", moved.read("key", ReadConsistency.QUORUM));
      assertEquals(fleet.addresses.get(1), moved.catalog.published().leader());
      fleet.await(
          "the log has the new address", () -> fleet.addresses.get(1).equals(address(fleet, id)));
    }
  }

  private static String address(Fleet fleet, UUID id) {
    Status status = fleet.leader().cluster.local().status();
    Member found = status == null ? null : status.configuration().find(id);
    return found == null ? "" : found.address();
  }

  private static boolean votes(Fleet.Server server) {
    Status status = server.cluster.local().status();
    if (status == null) {
      return false;
    }
    Member self = status.configuration().find(server.cluster.local().self());
    return self != null && self.suffrage() == Member.Suffrage.VOTER;
  }

  private static int voters(Fleet.Server server) {
    Status status = server.cluster.local().status();
    return status == null ? 0 : status.configuration().voters().size();
  }
}
