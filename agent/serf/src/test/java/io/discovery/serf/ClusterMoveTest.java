package io.discovery.serf;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.discovery.fixtures.Await;
import io.discovery.gossip.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent m3 and two clusters with the same datacenter name, whose servers are m1 and m2. */
class ClusterMoveTest {
  @AutoClose private Pool pool;
  private Gossip first;
  private Gossip second;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    pool = new Pool(directory);
    first = pool.start(1, new Pool.Options().tags(Tags.server("home", "a", "1", 8300, 1, false)));
    second = pool.start(2, new Pool.Options().tags(Tags.server("home", "b", "1", 8300, 1, false)));
  }

  private Pool.Options joining(int number) {
    return new Pool.Options().retryJoin(pool.address(number));
  }

  private static Pool.Options asServer(Pool.Options options) {
    return options.tags(Tags.server("home", "c", "1", 8300, 1, false));
  }

  private static Gossip seeing(Gossip member, String name) {
    Await.until(name + " is alive", () -> Pool.seenBy(member).get(name) == Member.Status.ALIVE);
    return member;
  }

  private void assertRefused(Gossip other) throws Exception {
    assertContains(Pool.failure(other.join(pool.address(3))), "has moved to another cluster");
  }

  private void assertMoved(Gossip from, Gossip to) throws Exception {
    Await.until(
        "the old cluster gives it up", () -> Pool.seenBy(from).get("m3") == Member.Status.FAILED);
    assertRefused(from);
    seeing(to, "m3");
    assertEquals(Set.of("m1", "m3"), Pool.seenBy(first).keySet());
    assertEquals(Set.of("m2", "m3"), Pool.seenBy(second).keySet());
  }

  private void joinByCommand() throws Exception {
    Gossip client = pool.start(3);
    Await.result(client.join(pool.address(1)));
    seeing(client, "m1").close();
  }

  @Test
  void theClustersStayApartAfterAMoveARestartAndTheRevert() throws Exception {
    seeing(pool.start(3, joining(1)), "m1").close();
    for (int start = 0; start < 2; start++) {
      Gossip client = seeing(pool.start(3, joining(2)), "m2");
      assertMoved(first, second);
      assertEquals(1, Await.result(second.join(pool.address(3))));
      client.close();
    }
    seeing(pool.start(3, joining(1)), "m1");
    assertMoved(second, first);
    assertRefused(pool.start(4));
  }

  @Test
  void theOldClusterIsRefusedWhileTheNewOneIsDown() throws Exception {
    seeing(pool.start(3, joining(1)), "m1").close();
    Gossip client = pool.start(3, joining(9));
    assertRefused(first);
    assertEquals(Set.of("m3"), Pool.seenBy(client).keySet());
  }

  @Test
  void anotherAddressOfTheSameClusterIsNoMove() throws Exception {
    joinByCommand();
    seeing(pool.start(3, joining(1)), "m1");
    assertEquals(1, Await.result(pool.start(4).join(pool.address(3))));
  }

  @Test
  void anAgentWithoutRetryJoinReturnsFromAnotherCluster() throws Exception {
    joinByCommand();
    seeing(pool.start(3, joining(2)), "m2").close();
    seeing(pool.start(3), "m1");
    assertMoved(second, first);
  }

  @Test
  void aRunWithAWrongConfigurationKeepsTheStoredMembers() throws Exception {
    joinByCommand();
    Await.until("it has failed", () -> Pool.seenBy(first).get("m3") == Member.Status.FAILED);
    // So the cluster does not reconnect.
    Await.result(first.forceLeave("m3", true));
    for (Pool.Options wrong :
        List.of(
            joining(9),
            new Pool.Options().datacenter("other"),
            new Pool.Options().key(GossipEncryption.newKey()))) {
      pool.start(3, wrong).close();
    }
    seeing(pool.start(3), "m1");
  }

  @Test
  void aServerReturnsAfterItWasAClientOfAnotherCluster() throws Exception {
    seeing(pool.start(3, asServer(joining(1))), "m1").close();
    seeing(pool.start(3, joining(2)), "m2").close();
    for (int start = 0; start < 2; start++) {
      Gossip server = seeing(pool.start(3, asServer(joining(1))), "m1");
      assertMoved(second, first);
      server.close();
    }
  }

  @Test
  void aSingleServerReturnsAndAdmitsNewMembers() throws Exception {
    seeing(pool.start(3, asServer(new Pool.Options())), "m3").close();
    seeing(pool.start(3, joining(2)), "m2").close();
    Gossip server = pool.start(3, asServer(new Pool.Options()));
    assertRefused(second);
    pool.start(4, joining(3));
    assertEquals(Set.of("m3", "m4"), Pool.seenBy(seeing(server, "m4")).keySet());
  }

  @Test
  void aClientBecomesAServerOfAnotherClusterAndReturns() throws Exception {
    seeing(pool.start(3, joining(1)), "m1").close();
    Gossip server = seeing(pool.start(3, asServer(joining(2))), "m2");
    assertMoved(first, second);
    server.close();
    seeing(pool.start(3, joining(1)), "m1");
    assertMoved(second, first);
  }

  @Test
  void aClientBecomesAServerOfItsOwnCluster() throws Exception {
    joinByCommand();
    seeing(pool.start(3, asServer(joining(1))), "m1");
    assertEquals(1, Await.result(first.join(pool.address(3))));
  }
}
