package io.discovery.runtime;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;

/** Threads for work that blocks. Work that repeats belongs in a {@link Loop}. */
public final class Threads {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");

  /** For short tasks that only have to leave the calling thread. */
  public static final Executor SHARED = pool("shared", 4, Threads.UNBOUNDED);

  /** The length of a queue that something else bounds. */
  public static final int UNBOUNDED = Integer.MAX_VALUE;

  /** Tasks that wait in one pool of {@link #forFiles}: more than clients have requests open. */
  private static final int MAX_FILE_TASKS = 4_096;

  private static final Map<String, Executor> FOR_FILES = new ConcurrentHashMap<>();

  private Threads() {}

  /**
   * Starts a thread as soon as the host allows it. For native calls, name lookups, and tasks that
   * last as long as a socket.
   */
  public static Thread start(String name, Runnable task) {
    Thread thread = factory(name).newThread(task);
    ThreadStarter.SYSTEM.start(thread::start);
    return thread;
  }

  /** Starts a virtual thread. For tasks of which many may wait at a time. */
  public static Thread startVirtual(String name, Runnable task) {
    return Thread.ofVirtual().name(name).start(task);
  }

  /** Runs each task with {@link #start}. The caller limits their number. */
  public static Executor perTask(String name) {
    return task -> start(name, task);
  }

  /** Runs each task with {@link #startVirtual}. The caller limits their number. */
  public static Executor virtual(String name) {
    return task -> startVirtual(name, task);
  }

  /**
   * Returns a pool that throws {@link RejectedExecutionException} if it is full or shut down.
   *
   * @param waiting the length of its queue
   */
  public static ExecutorService pool(String name, int threads, int waiting) {
    return new ThreadPool(name, threads, waiting, new ThreadPoolExecutor.AbortPolicy());
  }

  /**
   * Returns the pool for one use of files. A file system that hangs would take the carrier of a
   * virtual thread, and soon stop all of them.
   */
  public static Executor forFiles(String name) {
    return FOR_FILES.computeIfAbsent(name, Threads::filePool);
  }

  /** These pools are many and rarely used, so their idle threads end. */
  private static Executor filePool(String name) {
    ThreadPool pool = new ThreadPool(name, 2, MAX_FILE_TASKS, new ThreadPoolExecutor.AbortPolicy());
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /** Returns a pool of one thread that drops the tasks for which its queue has no room. */
  public static ExecutorService droppingPool(String name, int waiting) {
    return new ThreadPool(name, 1, waiting, new ThreadPoolExecutor.DiscardPolicy());
  }

  /** Runs a task when the process ends, also after SIGTERM or SIGINT. */
  public static void atExit(Runnable task) {
    Runtime.getRuntime().addShutdownHook(new Thread(task, "shutdown"));
  }

  static ThreadFactory factory(String name) {
    return Thread.ofPlatform().name(name).daemon().factory();
  }

  /** Wraps a task whose failure a future would hide. */
  static Runnable logged(String name, Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException | Error e) {
        LOG.log(
            System.Logger.Level.ERROR,
            "internal error in the background task \"" + name + "\"; report this bug",
            e);
      }
    };
  }
}
