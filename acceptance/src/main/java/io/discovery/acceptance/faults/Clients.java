package io.discovery.acceptance.faults;

import io.discovery.acceptance.Eventually;
import io.discovery.acceptance.Unchecked;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;

/** Runs clients, each in its own thread. */
final class Clients implements AutoCloseable {
  /** Maximum pause between two requests of a client. The clients observe; they generate no load. */
  private static final int MAX_THINK_MILLIS = 60;

  private final CountDownLatch over = new CountDownLatch(1);
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicIntegerArray served;

  /** Starts the clients at once. */
  Clients(List<? extends Client> clients) {
    served = new AtomicIntegerArray(clients.size());
    for (int i = 0; i < clients.size(); i++) {
      int number = i;
      threads.add(Thread.ofVirtual().start(() -> work(clients.get(number), number)));
    }
  }

  private void work(Client client, int number) {
    do {
      if (client.act()) {
        served.incrementAndGet(number);
      }
    } while (!runFor(Duration.ofMillis(ThreadLocalRandom.current().nextInt(MAX_THINK_MILLIS))));
  }

  /** Pauses for this time; returns whether the clients were stopped. */
  boolean runFor(Duration time) {
    return Unchecked.get(() -> over.await(time.toNanos(), TimeUnit.NANOSECONDS));
  }

  /** Waits until each client was served once more. */
  void areServed() {
    List<Integer> before = served();
    Eventually.await(
        "all clients are served",
        this::served,
        now -> {
          for (int i = 0; i < now.size(); i++) {
            if (now.get(i) <= before.get(i)) {
              return false;
            }
          }
          return true;
        });
  }

  /** Number of served requests by client. */
  private List<Integer> served() {
    List<Integer> all = new ArrayList<>();
    for (int i = 0; i < served.length(); i++) {
      all.add(served.get(i));
    }
    return all;
  }

  /** Stops the clients and waits for their threads. */
  @Override
  public void close() {
    over.countDown();
    threads.forEach(each -> Unchecked.run(each::join));
  }
}
