package io.discovery.serf;

import static io.discovery.fixtures.Texts.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.fixtures.Await;
import io.discovery.gossip.Member.Status;
import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.KeyRequest;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several members in one process, with real sockets. */
class GossipTest {
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=";
  private static final String OTHER_KEY = "ZmVkY2JhOTg3NjU0MzIxMA==";

  @TempDir private Path directory;
  @AutoClose private Pool pool;

  @BeforeEach
  void open() {
    pool = new Pool(directory);
  }

  private static void awaitAlive(Gossip one, String... names) {
    Await.until(
        "all alive",
        () -> {
          Map<String, Status> seen = Pool.seenBy(one);
          return List.of(names).stream().allMatch(each -> seen.get(each) == Status.ALIVE);
        });
  }

  @Test
  void allMembersKnowEachOtherAfterOneJoinEach() throws Exception {
    Gossip one = pool.start(1);
    Gossip two = pool.start(2);
    Gossip three = pool.start(3);
    assertEquals(Map.of("m1", Status.ALIVE), Pool.seenBy(one));
    assertEquals(1, Await.result(one.join(pool.address(2))));
    assertEquals(1, Await.result(one.join(pool.address(3))));
    for (Gossip each : List.of(one, two, three)) {
      awaitAlive(each, "m1", "m2", "m3");
    }
    assertEquals(1, Await.result(one.join(pool.address(1))), "its own address counts as an answer");
  }

  @Test
  void aStoppedMemberHasFailedAndALeavingOneHasLeft() throws Exception {
    Gossip one = pool.start(1);
    Gossip two = pool.start(2);
    Gossip three = pool.start(3);
    Await.result(one.join(pool.address(2)));
    Await.result(one.join(pool.address(3)));
    awaitAlive(one, "m2", "m3");
    two.close();
    Await.result(three.leave(true));
    three.close();
    Await.until("three has left", () -> Pool.seenBy(one).get("m3") == Status.LEFT);
    Await.until("two has failed", () -> Pool.seenBy(one).get("m2") == Status.FAILED);
    Await.result(one.forceLeave("m2", false));
    Await.until("two counts as left", () -> Pool.seenBy(one).get("m2") == Status.LEFT);
    Await.result(one.forceLeave("m2", true));
    Await.until("two is removed", () -> !Pool.seenBy(one).containsKey("m2"));
    assertEquals("agent: No node found with name 'm2'", Pool.failure(one.forceLeave("m2", true)));
  }

  @Test
  void aRestartedMemberRejoinsWithoutAConfiguredAddress() throws Exception {
    Gossip one = pool.start(1);
    Gossip two = pool.start(2);
    Await.result(two.join(pool.address(1)));
    awaitAlive(two, "m1");
    two.close();
    awaitAlive(pool.start(2), "m1");
    awaitAlive(one, "m2");
  }

  @Test
  void aMemberThatLeftRejoinsOnlyIfItIsConfiguredTo() throws Exception {
    pool.start(1);
    for (boolean permanently : new boolean[] {true, false}) {
      for (boolean comesBack : new boolean[] {false, true}) {
        Pool.Options options = comesBack ? new Pool.Options().rejoins() : new Pool.Options();
        Gossip two = pool.start(2, options);
        Await.result(two.join(pool.address(1)));
        Await.result(two.leave(permanently));
        two.close();
        Path kept = directory.resolve("m2").resolve("serf").resolve("members.json");
        boolean known = Files.readString(kept).contains(pool.address(1));
        assertEquals(comesBack || !permanently, known);
      }
    }
    awaitAlive(pool.start(2), "m1");
  }

  @Test
  void retryJoinFindsAMemberThatStartsLater() throws Exception {
    Gossip one = pool.start(1, new Pool.Options().retryJoin(pool.address(1), pool.address(2)));
    assertEquals(Map.of("m1", Status.ALIVE), Pool.seenBy(one));
    pool.start(2);
    awaitAlive(one, "m2");
    assertEquals(List.of(), pool.fatal());
  }

  @Test
  void retryJoinGivesUpAfterRetryMax() throws Exception {
    pool.start(1, new Pool.Options().retryJoin(pool.address(2)).retryMax(2));
    Await.until("it gives up", () -> !pool.fatal().isEmpty());
    assertTrue(pool.fatal().getFirst().contains("retry_max"), pool.fatal().toString());
    assertTrue(pool.fatal().getFirst().contains(pool.address(2)), pool.fatal().toString());
  }

  @Test
  void anEventReachesAllMatchingMembers() throws Exception {
    Gossip one = pool.start(1);
    Gossip two = pool.start(2);
    Await.result(one.join(pool.address(2)));
    awaitAlive(one, "m2");
    awaitAlive(two, "m1");
    byte[] payload = "v42".getBytes(StandardCharsets.UTF_8);
    Await.result(one.fire(UserEvent.of("only-two", payload, "^m2$", "", "")));
    UserEvent toAll = UserEvent.of("all", new byte[0], "", "", "");
    Await.result(two.fire(toAll));
    Await.until("two has both events", () -> two.events().recent().size() == 2);
    UserEvent toTwo =
        two.events().recent().stream()
            .filter(e -> e.name().equals("only-two"))
            .findAny()
            .orElseThrow();
    assertEquals("v42", new String(toTwo.payload(), StandardCharsets.UTF_8));
    Await.until("one has its event", () -> !one.events().recent().isEmpty());
    assertEquals(List.of(toAll.id()), one.events().recent().stream().map(UserEvent::id).toList());
  }

  @Test
  void membersWithAnotherKeyOrDatacenterAreRefused() throws Exception {
    Gossip one = pool.start(1, new Pool.Options().key(KEY));
    Gossip two = pool.start(2, new Pool.Options().key(OTHER_KEY));
    Gossip three = pool.start(3);
    Gossip four = pool.start(4, new Pool.Options().key(KEY).datacenter("other"));
    for (Gossip refused : List.of(two, three, four)) {
      assertTrue(Pool.failure(refused.join(pool.address(1))).contains(pool.address(1)));
    }
    assertFalse(one.unreadableSenders().isEmpty());
    assertEquals(List.of("127.0.0.101"), two.unreadableSenders());
    assertEquals(List.of(), four.unreadableSenders());
    assertEquals(Map.of("m1", Status.ALIVE), Pool.seenBy(one));
  }

  @Test
  void aKeyIsReplacedAtRuntimeOnlyIfAllMembersHaveIt() throws Exception {
    Gossip one = pool.start(1, new Pool.Options().key(KEY));
    Gossip two = pool.start(2, new Pool.Options().key(KEY));
    Await.result(one.join(pool.address(2)));
    awaitAlive(one, "m2");
    awaitAlive(two, "m1");
    Key next = new Key(OTHER_KEY);
    assertTrue(
        Pool.failure(one.useKey(next, 0, false))
            .startsWith(
                "the primary gossip key was not changed, because these members do not have this"
                    + " key"));
    assertEquals("", Await.result(one.keys(new KeyRequest.Install(next), 0)).error());
    assertEquals("", Await.result(one.useKey(next, 0, false)).error());
    assertEquals("", Await.result(two.keys(new KeyRequest.Remove(new Key(KEY)), 0)).error());
    KeyReport left = Await.result(two.keys(new KeyRequest.List(), 0));
    assertEquals(Map.of(OTHER_KEY, 2), left.keys());
    assertEquals(Map.of(OTHER_KEY, 2), left.primaries());
    two.close();
    Path kept = directory.resolve("m2").resolve("serf").resolve("local.keyring");
    assertEquals("[\n  \"" + OTHER_KEY + "\"\n]\n", Files.readString(kept));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(kept)));
    awaitAlive(pool.start(2, new Pool.Options().key(KEY)), "m1");
  }

  @Test
  void encryptionIsEnabledOneMemberAfterTheOther() throws Exception {
    Gossip one = pool.start(1);
    Gossip two = pool.start(2);
    Await.result(one.join(pool.address(2)));
    awaitAlive(two, "m1");
    two.close();
    two = pool.start(2, new Pool.Options().key(KEY).unverified());
    awaitAlive(two, "m1");
    one.close();
    one = pool.start(1, new Pool.Options().key(KEY).unverified());
    awaitAlive(one, "m2");
    assertFalse(Pool.seenBy(two).containsValue(Status.FAILED));
  }

  @Test
  void aPortInUseIsReported() throws Exception {
    pool.start(1);
    assertThrows(BindException.class, () -> new Pool(directory, pool).start(1));
  }

  /** Puppet does that on all machines at the same time. */
  @Test
  void keysThatAnotherProgramHasWrittenAreUsedAfterAReload() throws Exception {
    Gossip one = pool.start(1, new Pool.Options().key(KEY));
    Gossip two = pool.start(2, new Pool.Options().key(KEY));
    Path file = directory.resolve("m1/serf/local.keyring");
    Path other = directory.resolve("m2/serf/local.keyring");
    Await.until("the first key is kept", () -> Files.exists(file) && Files.exists(other));
    Files.writeString(file, "[\"nonsense\"]");
    assertContains(Await.result(one.readKeys()).getFirst(), file + " cannot be used");
    Files.writeString(file, "[\"%s\", \"%s\"]".formatted(OTHER_KEY, KEY));
    assertEquals(List.of(), Await.result(one.readKeys()));
    KeyReport report = Await.result(one.keys(new KeyRequest.List(), 0));
    assertEquals(Map.of("m1", List.of(OTHER_KEY, KEY)), report.held());
    Await.failure(GossipFailure.class, one.join(pool.address(2)));
    Files.writeString(other, Files.readString(file));
    assertEquals(List.of(), Await.result(two.readKeys()));
    // The gossip thread takes the keys a moment after they were read.
    Await.until("the two join with the new keys", () -> joins(one, 2));
  }

  private boolean joins(Gossip member, int other) {
    return Await.result(member.join(pool.address(other)).exceptionally(_ -> 0)) == 1;
  }

  @Test
  void aMemberIsAskedWhoOwnsAConnectionFromItsAddress_andTheAgentsUserIsNoStranger()
      throws Exception {
    Gossip one = pool.start(1);
    pool.start(2);
    Await.result(one.join(pool.address(2)));
    awaitAlive(one, "m2");
    try (ServerSocket port = new ServerSocket(0, 1, pool.socketAddress(1).getAddress());
        Socket client =
            new Socket(
                port.getInetAddress(),
                port.getLocalPort(),
                pool.socketAddress(2).getAddress(),
                0)) {
      var from = (InetSocketAddress) client.getLocalSocketAddress();
      var to = (InetSocketAddress) client.getRemoteSocketAddress();
      assertEquals(OptionalLong.empty(), Await.result(one.stranger(from, to)));
    }
    assertEquals(List.of(), one.unreadableSenders());
  }
}
