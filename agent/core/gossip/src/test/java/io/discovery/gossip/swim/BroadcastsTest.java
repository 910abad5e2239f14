package io.discovery.gossip.swim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.gossip.message.Message;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BroadcastsTest {
  private static final int OVERHEAD = 2;
  private static final Message OLD = new Message.Nack(1);
  private static final Message NEW = new Message.Nack(2);

  private final Broadcasts queue = new Broadcasts(3);

  @Test
  void theLeastSentBroadcastGoesFirst() {
    queue.add(OLD, null, false, 10);
    assertEquals(List.of(OLD), take(12, 9));
    queue.add(NEW, null, false, 10);
    assertEquals(List.of(NEW), take(12, 9));
    assertEquals(List.of(NEW, OLD), take(24, 9));
  }

  @Test
  void aBroadcastIsSpentAfterItsLastTransmission() {
    Broadcast broadcast = queue.add(OLD, null, false, 10);
    assertEquals(List.of(OLD), take(100, 2));
    assertFalse(broadcast.isSpent());
    assertEquals(List.of(OLD), take(100, 2));
    assertTrue(broadcast.isSpent());
    assertEquals(List.of(), take(100, 2));
  }

  @Test
  void aNewerBroadcastReplacesTheOlderOfTheSameName() {
    Broadcast older = queue.add(OLD, "A", false, 10);
    queue.add(NEW, "A", false, 10);
    assertTrue(older.isSpent());
    assertEquals(List.of(NEW), take(100, 9));
  }

  @Test
  void aBroadcastThatDoesNotFitWaitsForTheNextPacket() {
    queue.add(OLD, null, false, 50);
    queue.add(NEW, null, false, 10);
    assertEquals(List.of(NEW), take(40, 9));
    assertEquals(List.of(OLD), take(52, 9));
  }

  @Test
  void aFullQueueDropsTheMostSentBroadcast() {
    Broadcast first = queue.add(OLD, null, false, 10);
    assertEquals(List.of(OLD), take(12, 9));
    for (int i = 0; i < 3; i++) {
      queue.add(NEW, null, false, 10);
    }
    assertTrue(first.isSpent());
    assertEquals(3, queue.count());
  }

  private List<Message> take(int free, int limit) {
    List<Message> taken = new ArrayList<>();
    int left = queue.take(free, OVERHEAD, limit, taken);
    assertTrue(left >= 0);
    return taken;
  }
}
