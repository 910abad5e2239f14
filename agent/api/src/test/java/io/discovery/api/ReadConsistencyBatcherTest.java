package io.discovery.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReadConsistencyBatcherTest {
  private final List<CompletableFuture<@Nullable Void>> confirmations = new ArrayList<>();
  private final Queue<Runnable> later = new ArrayDeque<>();
  private final ReadConsistencyBatcher shared =
      new ReadConsistencyBatcher(
          () -> {
            confirmations.add(new CompletableFuture<>());
            return confirmations.getLast();
          },
          Runnable::run,
          later::add);

  @Test
  void readsThatArriveTogetherShareOneConfirmation() {
    var first = read();
    var second = read();
    assertEquals(0, confirmations.size(), "other connections may have requests");
    poll();
    assertEquals(1, confirmations.size());
    confirmations.getFirst().complete(null);
    assertTrue(first.isDone() && second.isDone());
    poll();
    assertEquals(1, confirmations.size(), "no read waits");
  }

  @Test
  void aReadDuringAConfirmationWaitsForTheNextOne() {
    var first = read();
    poll();
    var second = read();
    poll();
    assertEquals(1, confirmations.size());
    confirmations.getFirst().complete(null);
    assertTrue(first.isDone());
    var again = read();
    assertFalse(second.isDone(), "an earlier confirmation proves nothing for it");
    poll();
    assertEquals(2, confirmations.size(), "one confirmation for the waiting read and the new one");
    confirmations.get(1).complete(null);
    assertTrue(second.isDone() && again.isDone());
  }

  @Test
  void clientsThatReadInALoopEndUpSharingEachConfirmation() {
    int clients = 40;
    List<CompletableFuture<@Nullable Void>> waiting = new ArrayList<>(List.of(read()));
    poll();
    // The first client is ahead of the others.
    int sent = 1;
    while (sent < 1_000 || !waiting.isEmpty()) {
      for (; waiting.size() < clients && sent < 1_000; sent++) {
        waiting.add(read());
      }
      poll();
      confirmations.getLast().complete(null);
      assertTrue(waiting.removeIf(CompletableFuture::isDone));
    }
    assertEquals(1 + 1_000 / clients, confirmations.size());
  }

  @Test
  void aSingleReadWaitsForOnePoll() {
    var _ = read();
    later.remove().run();
    assertEquals(1, confirmations.size());
  }

  @Test
  void readsThatKeepArrivingJoinTheConfirmationForALimitedNumberOfPolls() {
    List<CompletableFuture<@Nullable Void>> reads = new ArrayList<>(List.of(read()));
    for (int i = 0; i < ReadConsistencyBatcher.MAX_POLLS; i++) {
      assertEquals(0, confirmations.size());
      reads.add(read());
      later.remove().run();
    }
    assertEquals(1, confirmations.size());
    confirmations.getFirst().complete(null);
    assertTrue(reads.stream().allMatch(CompletableFuture::isDone));
  }

  @Test
  void aFailedConfirmationFailsAllItsReads() {
    var all = List.of(read(), read());
    poll();
    IllegalStateException why = new IllegalStateException("no leader");
    confirmations.getFirst().completeExceptionally(why);
    all.forEach(
        each -> assertSame(why, assertThrows(CompletionException.class, each::join).getCause()));
    var next = read();
    poll();
    confirmations.get(1).complete(null);
    assertTrue(next.isDone(), "the next confirmation is independent");
  }

  private CompletableFuture<@Nullable Void> read() {
    return shared.confirm().toCompletableFuture();
  }

  /** The event loop has polled its connections. */
  private void poll() {
    for (Runnable each = later.poll(); each != null; each = later.poll()) {
      each.run();
    }
  }
}
