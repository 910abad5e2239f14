package io.discovery.simulator.answers;

import io.discovery.runtime.Scheduler;
import io.discovery.simulator.LocalClock;
import io.discovery.simulator.ProcessScheduler;
import io.discovery.simulator.world.RandomSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/** A process as the operating system sees it: its work waits during a pause, and ends with it. */
final class HostProcess implements ProcessScheduler.Owner {
  private static final long EPOCH_MILLIS = 1_700_000_000_000L;

  final Site site;
  final Host host;
  final Scheduler scheduler;
  final Connections connections;
  private final RandomSource random;
  private final Deque<Runnable> postponed = new ArrayDeque<>();
  private boolean ended;

  HostProcess(Site site, Host host) {
    this.site = site;
    this.host = host;
    random = site.world.random();
    scheduler = new ProcessScheduler(this, new LocalClock(site.world, random, 0));
    connections = new Connections(this);
  }

  @Override
  public void after(long nanos, Runnable task) {
    site.world.after(nanos, () -> run(task));
  }

  void run(Runnable task) {
    if (ended) {
      return;
    }
    if (host.has(Host.Fault.PAUSED)) {
      postponed.add(task);
    } else {
      task.run();
    }
  }

  /** Repeats a task, with a random phase. */
  void every(Duration interval, Runnable task) {
    scheduler
        .loop(
            "repeated",
            () -> {
              task.run();
              return interval;
            })
        .wakeWithin(Duration.ofNanos(random.between(0, interval.toNanos())));
  }

  void resume() {
    while (!postponed.isEmpty() && !host.has(Host.Fault.PAUSED)) {
      run(postponed.remove());
    }
  }

  void end() {
    ended = true;
    connections.processEnded();
  }

  boolean hasEnded() {
    return ended;
  }

  @Override
  public RandomSource random() {
    return random;
  }

  @Override
  public long wallMillis() {
    return EPOCH_MILLIS + site.world.now() / Site.MILLI;
  }

  @Override
  public long writeNanos() {
    return host.has(Host.Fault.DISK_HANGS) ? 20 * Site.SECOND : random.between(0, 3 * Site.MILLI);
  }

  void log(Supplier<String> line) {
    site.world.log(() -> host.name + " " + line.get());
  }
}
