package io.discovery.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ShutdownStackTest {
  private final ShutdownStack parts = new ShutdownStack();
  private final List<String> events = new CopyOnWriteArrayList<>();

  @Test
  void partsStopInReverseOrderEvenIfOneFails() throws IOException {
    add("first");
    parts.started(() -> {
      throw new IOException("cannot stop");
    });
    add("last");
    parts.stop();
    assertEquals(List.of("last stopped", "first stopped"), events);
  }

  @Test
  void aStopDuringTheStartWaitsForTheNextPartAndEndsTheStart() throws InterruptedException {
    Thread stopping = new Thread(parts::stop);
    assertThrows(
        IOException.class,
        () ->
            parts.start(() -> {
              add("event loops");
              stopping.start();
              while (stopping.isAlive() && stopping.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
              }
              events.add("event loops used");
              add("listener");
              events.add("start continued");
            }));
    stopping.join();
    assertEquals(List.of("event loops used", "listener stopped", "event loops stopped"), events);
  }

  @Test
  void aPartThatIsAddedAfterTheStopIsStoppedAtOnce() {
    parts.stop();
    assertThrows(IOException.class, () -> add("late"));
    assertEquals(List.of("late stopped"), events);
  }

  private void add(String name) throws IOException {
    parts.started(() -> events.add(name + " stopped"));
  }
}
