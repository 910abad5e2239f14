package io.discovery.gossip.swim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.gossip.message.Endpoint;
import io.discovery.gossip.message.Message.Alive;
import io.discovery.gossip.message.ProtocolVersions;
import io.discovery.gossip.message.StreamMessage.Condition;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class MemberTableTest {
  private static final Endpoint HERE = new Endpoint(InetAddress.getLoopbackAddress(), 1);
  private static final ProtocolVersions VERSIONS = new ProtocolVersions(1, 5, 2, 2, 5, 5);

  @Test
  void findsEveryMemberAfterManyAdditionsAndRemovals() {
    SplittableRandom random = new SplittableRandom(1);
    MemberTable table = new MemberTable(member("self"), 1);
    Map<String, Integer> indexes = new HashMap<>();
    for (int i = 0; i < 20_000; i++) {
      String name = "node-" + random.nextInt(500);
      Integer index = indexes.get(name);
      assertEquals(index == null ? -1 : index, table.find(name));
      if (index == null) {
        indexes.put(name, table.add(member(name)));
      } else {
        table.remove(index);
        indexes.remove(name);
      }
      assertEquals(indexes.size() + 1, table.known());
    }
    indexes.forEach((name, index) -> assertEquals(index, table.find(name)));
  }

  @Test
  void picksDistinctMatchingMembersAndNeverItself() {
    SplittableRandom random = new SplittableRandom(1);
    MemberTable table = new MemberTable(member("self"), 1);
    for (int i = 0; i < 200; i++) {
      table.add(member("node-" + i));
    }
    for (int dead : List.of(5, 6, 7)) {
      table.setCondition(dead, Condition.DEAD, 1, 0);
    }
    for (int i = 0; i < 100; i++) {
      int[] dead = table.pick(5, member -> !table.isLive(member), random);
      assertEquals(List.of(5, 6, 7), Arrays.stream(dead).sorted().boxed().toList());
      int[] live = table.pick(3, table::isLive, random);
      assertEquals(3, Arrays.stream(live).distinct().filter(each -> each > 0).count());
    }
    assertTrue(table.live() == 198 && table.goneCount() == 3);
  }

  private static Alive member(String name) {
    return new Alive(1, name, HERE, new byte[0], VERSIONS);
  }
}
