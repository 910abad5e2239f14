package io.discovery.simulator;

import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.world.RandomSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The clocks, timers and threads of one process. Each timer and each step is an event. */
public final class ProcessScheduler implements Scheduler {
  /** The longest time until a woken thread runs, ns. */
  private static final long MAX_WAKE_NANOS = 200_000;

  /** The loop whose steps wait for the disk. */
  private static final String LOG_WRITER = "raft-log";

  /** Longer than any run; the clock could not compute with much later times. */
  private static final Duration HORIZON = Duration.ofHours(12);

  /** The process, and its machine. */
  public interface Owner {
    /** Runs a task after some real time, unless the process has ended by then. */
    void after(long nanos, Runnable task);

    RandomSource random();

    long wallMillis();

    /** The duration of the next write to the log. */
    long writeNanos();

    /** Runs the step of a loop. Steps may block only if the process has threads for them. */
    default void step(Runnable task) {
      task.run();
    }

    /** Returns whether the future has completed in time. */
    default boolean await(CompletableFuture<?> future, Duration timeout) {
      return future.isDone();
    }
  }

  private final Owner owner;
  private final LocalClock clock;

  public ProcessScheduler(Owner owner, LocalClock clock) {
    this.owner = owner;
    this.clock = clock;
  }

  @Override
  public long nanos() {
    return clock.now();
  }

  @Override
  public long millis() {
    return owner.wallMillis();
  }

  @Override
  public RandomGenerator random() {
    return () -> owner.random().between(Long.MIN_VALUE, Long.MAX_VALUE - 1);
  }

  @Override
  public Timer after(Duration delay, Runnable task) {
    boolean[] cancelled = {false};
    owner.after(
        clock.until(nanos() + delay.toNanos()),
        () -> {
          if (!cancelled[0]) {
            task.run();
          }
        });
    return () -> cancelled[0] = true;
  }

  @Override
  public Loop loop(String name, Loop.Step step) {
    boolean writes = name.equals(LOG_WRITER);
    return new EventLoop(step, writes, writes ? Runnable::run : owner::step);
  }

  /** Creates a loop whose steps never block. */
  public Loop eventLoop(Loop.Step step) {
    return new EventLoop(step, false, Runnable::run);
  }

  private final class EventLoop implements Loop {
    private final Step step;
    private final boolean writes;
    private final Consumer<Runnable> thread;
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

    /** The time of the next step, and of the next event. An early event sets another one. */
    private long due = NEVER;

    private long alarmAt = NEVER;
    private boolean stepping;
    private boolean closed;

    EventLoop(Step step, boolean writes, Consumer<Runnable> thread) {
      this.thread = thread;
      this.step = step;
      this.writes = writes;
    }

    @Override
    public void wake() {
      if (due > nanos() + MAX_WAKE_NANOS) {
        stepAt(nanos() + owner.random().between(0, MAX_WAKE_NANOS));
      }
    }

    @Override
    public void wakeWithin(Duration delay) {
      if (delay.compareTo(HORIZON) < 0) {
        stepAt(nanos() + delay.toNanos());
      }
    }

    private void stepAt(long time) {
      due = Math.min(due, time);
      if (due < alarmAt && !stepping) {
        long at = due;
        alarmAt = at;
        owner.after(clock.until(at), () -> alarm(at));
      }
    }

    private void alarm(long at) {
      if (at != alarmAt || closed) {
        return;
      }
      alarmAt = NEVER;
      if (nanos() < due) {
        stepAt(due);
        return;
      }
      due = NEVER;
      stepping = true;
      thread.accept(this::run);
    }

    private void run() {
      Duration pause = step.run();
      stepping = false;
      if (closed) {
        close();
      }
      stepAt(due);
      // The writer has taken a group, which its next step writes.
      wakeWithin(writes && pause.isZero() ? Duration.ofNanos(owner.writeNanos()) : pause);
    }

    @Override
    public void close() {
      closed = true;
      if (!stepping) {
        ended.complete(null);
      }
    }

    @Override
    public CompletableFuture<@Nullable Void> ended() {
      return ended;
    }

    @Override
    public boolean awaitEnd(Duration timeout) {
      return owner.await(ended, timeout);
    }
  }
}
