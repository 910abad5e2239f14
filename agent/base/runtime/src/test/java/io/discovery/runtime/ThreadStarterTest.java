package io.discovery.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The order of refused starts. {@code ShortagesTest} has a real limit. */
@Timeout(60)
class ThreadStarterTest {
  private final ThreadStarter starter = new ThreadStarter(Scheduler.SYSTEM);
  private final BlockingQueue<String> started = new LinkedBlockingQueue<>();
  private volatile boolean refuses;

  private Runnable call(String name) {
    return () -> {
      if (refuses) {
        throw new OutOfMemoryError("unable to create native thread");
      }
      started.add(name);
    };
  }

  @Test
  void withoutALimitAThreadStartsAtOnce() {
    starter.start(call("a"));
    assertEquals("a", started.poll());
    assertTrue(starter.hasRoom());
    assertFalse(starter.wasLimitedSince(0));
  }

  @Test
  void refusedStartsFollowInOrder_andEachOnlyOnce() throws InterruptedException {
    refuses = true;
    Runnable repeated = call("a");
    List.of(repeated, repeated, call("b")).forEach(starter::start);
    long during = Scheduler.SYSTEM.nanos();
    assertTrue(starter.wasLimitedSince(during));
    refuses = false;
    assertEquals(List.of("a", "b"), List.of(started.take(), started.take()));
    assertFalse(starter.wasLimitedSince(Scheduler.NEVER));
    assertTrue(starter.wasLimitedSince(0));
  }
}
