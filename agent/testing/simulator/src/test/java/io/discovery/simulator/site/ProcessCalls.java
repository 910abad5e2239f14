package io.discovery.simulator.site;

import static io.discovery.simulator.site.HostProcess.current;

import io.discovery.os.HeapTrimmer;
import io.discovery.runtime.Loop;
import io.discovery.runtime.Scheduler;
import io.discovery.runtime.Threads;
import io.discovery.world.Violation;
import io.vertx.core.Future;
import java.io.InputStream;
import java.lang.System.Logger;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** Time, randomness, threads, signals and the log, as a {@link HostProcess} has them. */
public final class ProcessCalls {
  private ProcessCalls() {}

  /** Without the rewriting, an agent would use the sockets of the real machine. */
  static void requireRedirection() {
    Violation.unless(
        Threads.SHARED instanceof Pool, () -> "the test needs " + OnSimulatedHosts.class);
  }

  /** Called at the end of the constructors that {@link Redirection} lists. */
  public static void created(Object part) {
    current().parts.add(part);
  }

  @Instead("Scheduler.SYSTEM")
  public static Scheduler scheduler() {
    return current().scheduler;
  }

  /** Raft shares an event loop, and so needs no thread. */
  @Instead("Transport.loop")
  public static Loop raftLoop(Object transport, Scheduler scheduler, Loop.Step step) {
    return current().scheduler.eventLoop(step);
  }

  @Instead("System.nanoTime")
  public static long nanos() {
    return scheduler().nanos();
  }

  @Instead("System.currentTimeMillis")
  public static long millis() {
    return current().wallMillis();
  }

  @Instead("Instant.now")
  public static Instant instant() {
    return Instant.ofEpochMilli(millis());
  }

  @Instead({"SecureRandom.nextLong", "Random.<init>"})
  public static long seed() {
    return current().random().between(0, Long.MAX_VALUE - 1);
  }

  @Instead("UUID.randomUUID")
  public static UUID id() {
    return new UUID(seed(), seed());
  }

  /** The JDK's immutable collections have another order in each JVM. */
  @Instead({"Set.copyOf", "Set.of"})
  public static <T> Set<T> copy(Collection<T> all) {
    return all instanceof SetCopy<T> copy ? copy : new SetCopy<>(all);
  }

  @Instead("Map.copyOf")
  public static <K, V> Map<K, V> copy(Map<K, V> all) {
    return Collections.unmodifiableMap(new LinkedHashMap<>(all));
  }

  /** The order of a hash table of objects without a hash code of their own differs, too. */
  @Instead("ConcurrentHashMap.newKeySet")
  public static <T> Set<T> concurrentSet() {
    return new CopyOnWriteArraySet<>();
  }

  private static final class SetCopy<T> extends LinkedHashSet<T> {
    private static final long serialVersionUID = 1L;

    SetCopy(Collection<T> all) {
      super(all);
    }
  }

  @Instead({"Threads.start", "Threads.startVirtual"})
  public static Thread start(String name, Runnable task) {
    return current().start(task);
  }

  @Instead({"Threads.pool", "Threads.droppingPool", "Threads.forFiles"})
  public static ExecutorService pool() {
    return new Pool();
  }

  /** Tasks begin in their order, in the process that submits them. */
  private static final class Pool extends AbstractExecutorService {
    private boolean shutdown;

    @Override
    public void execute(Runnable task) {
      current().step(task);
    }

    @Override
    public void shutdown() {
      shutdown = true;
    }

    @Override
    public List<Runnable> shutdownNow() {
      shutdown();
      return List.of();
    }

    @Override
    public boolean isShutdown() {
      return shutdown;
    }

    @Override
    public boolean isTerminated() {
      return shutdown;
    }

    @Override
    public boolean awaitTermination(long time, TimeUnit unit) {
      park(Site.MILLI);
      return true;
    }
  }

  @Instead("LockSupport.parkNanos")
  public static void park(long nanos) {
    current().pause(Math.max(0, nanos), Math.max(0, nanos));
  }

  @Instead("TimeUnit.sleep")
  public static void parkInterruptibly(TimeUnit unit, long time) throws Exception {
    var _ = scheduler().delay(Duration.ofNanos(unit.toNanos(time))).toCompletableFuture().get();
  }

  @Instead("CompletableFuture.orTimeout")
  public static <T> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, long time, TimeUnit unit) {
    return scheduler().orTimeout(future, Duration.ofNanos(unit.toNanos(time)));
  }

  @Instead("CompletableFuture.completeOnTimeout")
  public static <T> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, T value, long time, TimeUnit unit) {
    return scheduler().completeOnTimeout(future, value, Duration.ofNanos(unit.toNanos(time)));
  }

  @Instead("CompletableFuture.get")
  public static <T> T get(CompletableFuture<T> future, long time, TimeUnit unit) throws Exception {
    if (!current().await(future, Duration.ofNanos(unit.toNanos(time)))) {
      throw new TimeoutException();
    }
    return future.get();
  }

  @Instead("Future.await")
  public static <T> T await(Future<T> future, long time, TimeUnit unit) throws Exception {
    return get(future.toCompletionStage().toCompletableFuture(), time, unit);
  }

  @Instead("BlockingQueue.poll")
  public static <T> @Nullable T poll(BlockingQueue<T> queue, long time, TimeUnit unit) {
    park(Site.MILLI);
    return queue.poll();
  }

  @Instead("Lock.tryLock")
  public static boolean tryLock(Lock lock, long time, TimeUnit unit) {
    park(Site.MILLI);
    return lock.tryLock();
  }

  @Instead("Signals.handle")
  public static void handle(String signal, Runnable handler) {
    current().signals.put(signal, handler);
  }

  @Instead("Threads.atExit")
  public static void atExit(Runnable hook) {
    current().shutdownHook = hook;
  }

  @Instead("System.in")
  public static InputStream input() {
    return current().input;
  }

  /** The process has all the memory, descriptors and threads that it wants. */
  @Instead({"RiskMonitor.descriptors", "RiskMonitor.threads"})
  public static String noShortage() {
    return "";
  }

  @Instead("HeapTrimmer.trimIfNeeded")
  public static Duration trim(HeapTrimmer trimmer) {
    return Loop.UNTIL_WOKEN;
  }

  @Instead({
    "Descriptors.areExhausted",
    "RecordWarmUp.start",
    "Thread.join",
    "Logging.toStandardError",
    "Logging.change",
    "Logging.flush"
  })
  public static void nothing() {}

  @Instead("System.getLogger")
  public static Logger logger(String name) {
    return new Trace(name);
  }

  /** An internal error is a violation. */
  private record Trace(String getName) implements Logger {
    @Override
    public boolean isLoggable(Level level) {
      return level.compareTo(Level.INFO) >= 0;
    }

    @Override
    public void log(
        Level level, @Nullable ResourceBundle bundle, String text, @Nullable Object... values) {
      log(level, bundle, text, (Throwable) null);
    }

    @Override
    public void log(
        Level level, @Nullable ResourceBundle bundle, String text, @Nullable Throwable cause) {
      if (isLoggable(level)) {
        current().log(() -> level + " " + text);
        if (text.contains("internal error")) {
          var _ = current().site.fail(new IllegalStateException(text, cause));
        }
      }
    }
  }
}
