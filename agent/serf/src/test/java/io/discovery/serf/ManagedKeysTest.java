package io.discovery.serf;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.catalog.GossipKeys;
import io.discovery.fixtures.Await;
import io.discovery.gossip.Member;
import io.discovery.gossip.Output;
import io.discovery.gossip.keys.Key;
import io.discovery.gossip.keys.KeyRequest;
import io.discovery.gossip.keys.Keyring;
import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message;
import io.discovery.gossip.wire.MalformedMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManagedKeysTest {
  private static boolean reads(GossipKeys receiver, GossipKeys sender) {
    Codec codec = new Codec(Keyring.NONE, true, true);
    codec.use(sender);
    List<Message> messages = List.of(new Message.Nack(7));
    byte[] packet =
        codec.encode(
            new Output.Packet(new Endpoint(InetAddress.getLoopbackAddress(), 1), true, messages));
    codec.use(receiver);
    try {
      return codec.decode(ByteBuffer.wrap(packet)).equals(messages);
    } catch (MalformedMessage e) {
      return false;
    }
  }

  private static Set<String> listedKeys(Gossip member) {
    return assertDoesNotThrow(() -> Await.result(member.keys(new KeyRequest.List(), 0)))
        .keys()
        .keySet();
  }

  private static GossipKeys rotated(GossipKeys keys) {
    return keys.rotateTo(GossipEncryption.newKey(), 0).advance(0).advance(0);
  }

  @Test
  void membersOnePhaseApartReadEachOther_andACompleteRotationExcludesTheOldKey() {
    GossipKeys old = GossipKeys.NONE;
    for (String key : List.of(GossipEncryption.newKey(), GossipEncryption.newKey(), "")) {
      GossipKeys before = old;
      for (GossipKeys next = old.rotateTo(key, 0); !next.equals(before); next = next.advance(0)) {
        assertTrue(reads(before, next) && reads(next, before), next.toString());
        before = next;
      }
      assertFalse(reads(before, old));
      old = before;
    }
  }

  @Test
  void keyRequestsNeitherRevealNorChangeManagedKeys_andAMemberThatMissedAKeyReturns(
      @TempDir Path directory) throws Exception {
    try (Pool pool = new Pool(directory)) {
      GossipKeys keys = rotated(GossipKeys.NONE);
      Gossip one =
          pool.start(
              1, new Pool.Options().managedKeys().tags(Tags.server("home", "1", "", 1, 1, true)));
      Gossip two = pool.start(2, new Pool.Options().managedKeys());
      one.encryption().offer(keys);
      two.encryption().offer(keys);
      assertEquals(1, Await.result(two.join(pool.address(1))));
      var _ = Await.result(two.keys(new KeyRequest.Install(new Key(GossipEncryption.newKey())), 0));
      // A member that gets both requests in one packet lists the new key before it drops it.
      Await.until("only one key is listed", () -> listedKeys(two).size() == 1);
      assertFalse(listedKeys(two).contains(keys.primary()));

      GossipKeys next = rotated(keys);
      one.encryption().offer(next);
      Await.until("m2 fails", () -> Pool.seenBy(one).get("m2") == Member.Status.FAILED);
      two.encryption().offer(next);
      two.encryption().offer(keys);
      Await.until("m2 returns", () -> Pool.seenBy(one).get("m2") == Member.Status.ALIVE);
      two.close();
      assertEquals(next, pool.start(2, new Pool.Options().managedKeys()).encryption().keys());
    }
  }

  @Test
  void aKeyOfTheOperatorHasPriority(@TempDir Path directory) throws IOException {
    try (Pool pool = new Pool(directory)) {
      assertFalse(
          pool.start(1, new Pool.Options().managedKeys().key(GossipEncryption.newKey()))
              .encryption()
              .isManaged());
    }
  }
}
