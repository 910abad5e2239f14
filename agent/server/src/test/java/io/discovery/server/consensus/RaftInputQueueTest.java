package io.discovery.server.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.discovery.raft.Input;
import io.discovery.raft.Output;
import io.discovery.raft.ReadConsistency;
import io.discovery.server.consensus.RaftInputQueue.Delays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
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
    return queue.take(clock, wakeAt, false, new Delays(delaying, false)).requests().size();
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

  /** Starts a {@code take} on another thread, and returns once that thread waits. */
  private FutureTask<List<Input>> waiting(long wakeAt, Delays delays) {
    var taken = new FutureTask<>(() -> queue.take(clock, wakeAt, false, delays).inputs());
    Thread thread = Thread.ofPlatform().daemon().start(taken);
    while (thread.getState() == Thread.State.RUNNABLE) {
      Thread.onSpinWait();
    }
    return taken;
  }

  @Test
  void aCompletedWriteWakesTheThreadUnlessTheCoreDelaysIt()
      throws InterruptedException, ExecutionException {
    Input persisted = new Input.Persisted(1, 1);
    FutureTask<List<Input>> taken = waiting(Output.NEVER, new Delays(true, false));
    queue.post(persisted);
    assertEquals(List.of(persisted), taken.get());

    long wakeAt = clock.now() + TimeUnit.MILLISECONDS.toNanos(500);
    taken = waiting(wakeAt, new Delays(false, true));
    queue.post(persisted);
    var _ = taken.get();
    assertTrue(clock.now() >= wakeAt);
  }

  @Test
  void aRefusedWriteIsNeverDelayed() throws InterruptedException, ExecutionException {
    Input refused = new Input.NotPersisted(1, "the disk is full");
    FutureTask<List<Input>> taken = waiting(Output.NEVER, new Delays(true, true));
    queue.post(refused);
    assertEquals(List.of(refused), taken.get());
  }

  @Test
  void manyOrLargeProposalsAreNotDelayed() throws InterruptedException {
    propose(256, 1);
    assertEquals(256, taken(Output.NEVER, true));
    propose(1, 256 << 10);
    assertEquals(1, taken(Output.NEVER, true));
  }
}
