package io.discovery.server.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.Input;
import io.discovery.raft.ReadConsistency;
import io.discovery.server.consensus.RaftInputQueue.Delays;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Which inputs wake the thread. */
class RaftInputQueueTest {
  private static final Delays PROPOSALS = new Delays(true, false);

  private int wakes;
  private final RaftInputQueue<String> queue = new RaftInputQueue<>(() -> wakes++);

  private void propose(int count, int bytes) {
    for (int i = 0; i < count; i++) {
      queue.post(new RaftInputQueue.Request.Write<>(new byte[bytes], new CompletableFuture<>()));
    }
  }

  private boolean wakes(Delays delays, Runnable post) {
    var _ = queue.drain();
    assertTrue(queue.suspend(delays, false));
    wakes = 0;
    post.run();
    return wakes > 0;
  }

  @Test
  void aProposalWakesTheThreadUnlessTheCoreDelaysIt() {
    assertTrue(wakes(Delays.NONE, () -> propose(1, 1)));
    assertFalse(wakes(PROPOSALS, () -> propose(1, 1)));
  }

  @Test
  void delayedProposalsAreTakenWithAnyOtherInput() {
    var read =
        new RaftInputQueue.Request.Read<String>(ReadConsistency.QUORUM, new CompletableFuture<>());
    assertTrue(wakes(PROPOSALS, () -> queue.post(read)));
    assertFalse(wakes(PROPOSALS, () -> propose(2, 1)));
    queue.close();
    assertEquals(1, wakes);
    assertEquals(2, queue.drain().requests().size());
  }

  @Test
  void aCompletedWriteWakesTheThreadUnlessTheCoreDelaysIt() {
    Input persisted = new Input.Persisted(1, 1);
    assertTrue(wakes(PROPOSALS, () -> queue.post(persisted)));
    assertFalse(wakes(new Delays(false, true), () -> queue.post(persisted)));
  }

  @Test
  void aRefusedWriteIsNeverDelayed() {
    assertTrue(
        wakes(
            new Delays(true, true),
            () -> queue.post(new Input.NotPersisted(1, "the disk is full"))));
  }

  @Test
  void manyOrLargeProposalsAreNotDelayed() {
    assertTrue(wakes(PROPOSALS, () -> propose(256, 1)));
    assertTrue(wakes(PROPOSALS, () -> propose(1, 256 << 10)));
  }

  @Test
  void inputsDuringAStepKeepTheThreadAwake() {
    propose(1, 1);
    assertEquals(0, wakes);
    assertTrue(queue.suspend(PROPOSALS, false));
    assertFalse(queue.suspend(Delays.NONE, false));
  }
}
