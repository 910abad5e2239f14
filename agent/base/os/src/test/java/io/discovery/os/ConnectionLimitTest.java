package io.discovery.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.discovery.os.ConnectionLimit.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests which connection is closed when a limit is reached. */
class ConnectionLimitTest {
  private final ConnectionLimit<String> limit = new ConnectionLimit<>(3, 5);

  private void open(String client, String... connections) {
    for (String each : connections) {
      assertNull(limit.opened(client, each), each);
    }
  }

  @Test
  void theLongestIdleConnectionOfTheSameClientIsClosed() {
    open("a", "a1", "a2", "a3");
    limit.used("a1", Use.SERVING);
    limit.used("a1", Use.IDLE);
    assertEquals("a2", limit.opened("a", "a4"));
    assertEquals("a3", limit.opened("a", "a5"));
    assertEquals("a1", limit.opened("a", "a6"));
    assertEquals(3, limit.size());
  }

  @Test
  void aConnectionWithAPartialRequestIsClosedAfterIdleOnes() {
    open("a", "a1", "a2", "a3");
    limit.used("a1", Use.RECEIVING);
    limit.used("a2", Use.SERVING);
    assertEquals("a3", limit.opened("a", "a4"));
    limit.used("a4", Use.SERVING);
    assertEquals("a1", limit.opened("a", "a5"));
  }

  @Test
  void aNewConnectionIsRefusedIfAllAreInUse() {
    open("a", "a1", "a2", "a3");
    limit.all().forEach(each -> limit.used(each, Use.SERVING));
    assertEquals("a4", limit.opened("a", "a4"));
    open("b", "b1");
    limit.closed("a2");
    open("a", "a5");
  }

  @Test
  void atTheTotalLimitTheClientWithTheMostConnectionsLosesOne() {
    open("a", "a1", "a2");
    open("b", "b1", "b2", "b3");
    assertEquals("b1", limit.opened("c", "c1"));
    assertEquals("a1", limit.opened("c", "c2"));
    assertEquals(5, limit.size());
  }

  @Test
  void connectionsAreClosedInTheOrderOfTheirLastUse() {
    Random random = new Random(1);
    List<String> order = new ArrayList<>(List.of("0", "1", "2"));
    open("a", "0", "1", "2");
    for (int next = 3; next < 1_000; next++) {
      for (int uses = random.nextInt(3); uses > 0; uses--) {
        String used = order.remove(random.nextInt(order.size()));
        limit.used(used, Use.RECEIVING);
        limit.used(used, Use.SERVING);
        limit.used(used, Use.IDLE);
        order.add(used);
      }
      assertEquals(order.removeFirst(), limit.opened("a", Integer.toString(next)));
      order.add(Integer.toString(next));
    }
  }

  @Test
  void aConnectionThatIsClosedTwiceCountsOnce() {
    open("a", "a1", "a2", "a3");
    limit.closed("a1");
    limit.closed("a1");
    limit.used("a1", Use.IDLE);
    assertEquals(2, limit.size());
    open("a", "a4");
    assertEquals("a2", limit.opened("a", "a5"));
  }
}
