package io.discovery.simulator.site;

import io.discovery.simulator.LocalClock;
import io.discovery.simulator.ProcessScheduler;
import io.discovery.world.RandomSource;
import io.discovery.world.Violation;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A process as the operating system sees it: its work waits during a pause, and ends with it. Its
 * threads are virtual ones that run as events of the world, so only one runs at a time.
 */
final class HostProcess implements ProcessScheduler.Owner {
  private static final long EPOCH_MILLIS = 1_700_000_000_000L;

  private static @Nullable HostProcess current;

  final Site site;
  final Host host;
  final ProcessScheduler scheduler;
  final EventLoops loops = new EventLoops(this);
  final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  final List<Object> parts = new ArrayList<>();
  final Map<String, Runnable> signals = new HashMap<>();
  final Semaphore changedFiles = new Semaphore(0);
  Runnable shutdownHook = () -> {};
  InputStream input = InputStream.nullInputStream();

  /** What the programs do that this process starts. */
  Runnable child = () -> {};

  private final RandomSource random;
  private final Thread.Builder threads;
  private final Deque<Runnable> postponed = new ArrayDeque<>();

  HostProcess(Site site, Host host) {
    this.site = site;
    this.host = host;
    random = site.world.random();
    scheduler = new ProcessScheduler(this, new LocalClock(site.world, random, 0));
    Thread carrier = site.thread;
    threads =
        virtualThreads(task -> {
          Thread waker = Thread.currentThread();
          // A timer of the JDK, or a contended monitor.
          if (!waker.isVirtual() && !waker.equals(carrier)) {
            site.outsideWaker = waker.getName();
          }
          after(0, task);
        });
    host.processes.add(this);
  }

  /** The JDK has this constructor for its own tests. It needs {@code --add-opens}. */
  private static Thread.Builder virtualThreads(Executor carrier) {
    try {
      Constructor<?> builder = Thread.ofVirtual().getClass().getDeclaredConstructor(Executor.class);
      builder.setAccessible(true);
      return (Thread.Builder) builder.newInstance(carrier);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this JDK cannot run virtual threads on virtual time", e);
    }
  }

  /** The process whose event runs now. */
  static HostProcess current() {
    return Objects.requireNonNull(current, "a thread runs outside the simulation");
  }

  /** The first object of that type that the agent has created; null before that. */
  <T> @Nullable T part(Class<T> type) {
    for (Object each : parts) {
      if (type.isInstance(each)) {
        return type.cast(each);
      }
    }
    return null;
  }

  @Override
  public void after(long nanos, Runnable task) {
    site.world.after(nanos, () -> run(task));
  }

  /** Runs a task now; only for events of the world. */
  void run(Runnable task) {
    if (ended.isDone()) {
      return;
    }
    if (host.has(Host.Fault.PAUSED)) {
      postponed.add(task);
      return;
    }
    current = this;
    try {
      task.run();
    } finally {
      current = null;
    }
  }

  @Override
  public void step(Runnable task) {
    var _ = start(task);
  }

  /** Starts a thread. An exception that ends it is a violation. */
  Thread start(Runnable task) {
    return threads.uncaughtExceptionHandler((_, e) -> site.fail(e)).start(task);
  }

  @Override
  public boolean await(CompletableFuture<?> future, Duration timeout) {
    if (future.isDone()) {
      return true;
    }
    Violation.unless(Thread.currentThread().isVirtual(), () -> "an event loop blocks");
    CompletableFuture<Boolean> over = new CompletableFuture<>();
    var _ = future.whenComplete((_, _) -> over.complete(true));
    after(timeout.toNanos(), () -> over.complete(false));
    return over.join();
  }

  /** Blocks the calling thread for a random time, ns. */
  void pause(long least, long most) {
    var _ = await(new CompletableFuture<>(), Duration.ofNanos(random.between(least, most)));
  }

  /** Repeats a task that does not block, with a random phase. */
  void every(Duration interval, Runnable task) {
    after(random.between(0, interval.toNanos()), () -> repeat(interval, task));
  }

  private void repeat(Duration interval, Runnable task) {
    task.run();
    after(interval.toNanos(), () -> repeat(interval, task));
  }

  void resume() {
    while (!postponed.isEmpty() && !host.has(Host.Fault.PAUSED)) {
      run(postponed.remove());
    }
  }

  /** Ends it at once. Its threads never run again. */
  void end() {
    host.processes.remove(this);
    ended.complete(true);
  }

  @Override
  public RandomSource random() {
    return random;
  }

  @Override
  public long wallMillis() {
    return EPOCH_MILLIS + host.clockOffsetMillis + site.world.now() / Site.MILLI;
  }

  @Override
  public long writeNanos() {
    return host.has(Host.Fault.DISK_HANGS) ? 20 * Site.SECOND : random.between(0, 3 * Site.MILLI);
  }

  void log(Supplier<String> line) {
    site.world.log(() -> host.name + " " + line.get());
  }
}
