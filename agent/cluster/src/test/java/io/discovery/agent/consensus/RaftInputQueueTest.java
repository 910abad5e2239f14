package io.discovery.agent.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.Input;
import io.discovery.raft.Output;
import io.discovery.raft.ReadConsistency;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A {@code take} that waits although it should not ends in the timeout. */
@Timeout(60)
class RaftInputQueueTest {
  private final RaftInputQueue<String> queue = new RaftInputQueue<>();
  private final RaftInputQueue.Clock clock = new RaftInputQueue.Clock();

  private void propose(int count, int bytes) {
    for (int i = 0; i < count; i++) {
      queue.post(new RaftInputQueue.Request.Write<>(new byte[bytes], new CompletableFuture<>()));
    }
  }

  private int taken(long wakeAt, boolean delaying) throws InterruptedException {
    return queue.take(clock, wakeAt, false, delaying).requests().size();
  }

  @Test
  void aProposalIsTakenAtOnceUnlessTheCoreDelaysIt() throws InterruptedException {
    propose(1, 1);
    assertEquals(1, taken(Output.NEVER, false));
    propose(1, 1);
    long wakeAt = clock.now() + TimeUnit.MILLISECONDS.toNanos(50);
    assertEquals(1, taken(wakeAt, true));
    assertTrue(clock.now() >= wakeAt);
  }

  @Test
  void delayedProposalsAreTakenWithAnyOtherInput() throws InterruptedException {
    propose(2, 1);
    queue.post(new Input.TimePassed());
    assertEquals(2, taken(Output.NEVER, true));
    propose(2, 1);
    queue.post(
        new RaftInputQueue.Request.Read<>(ReadConsistency.QUORUM, new CompletableFuture<>()));
    assertEquals(3, taken(Output.NEVER, true));
    propose(2, 1);
    queue.close();
    assertEquals(2, taken(Output.NEVER, true));
  }

  @Test
  void manyOrLargeProposalsAreNotDelayed() throws InterruptedException {
    propose(256, 1);
    assertEquals(256, taken(Output.NEVER, true));
    propose(1, 256 << 10);
    assertEquals(1, taken(Output.NEVER, true));
  }
}
