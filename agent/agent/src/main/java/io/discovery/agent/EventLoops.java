package io.discovery.agent;

import io.discovery.os.vertx.VertxInternals;
import io.discovery.runtime.Threads;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.logging.JULLogDelegateFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Creates the event loops of the agent. A few are enough, because they only look up and copy data.
 */
final class EventLoops {
  private static final System.Logger LOG = System.getLogger("io.discovery.agent");

  private static final int LOOPS = 2;

  /** For the few blocking tasks, such as closing files and resolving names. */
  private static final int WORKERS = 2;

  private EventLoops() {}

  static Vertx create() {
    return create(LOOPS);
  }

  /** Creates an event loop in the background, for work that must not wait behind other work. */
  static Supplier<Vertx> separate(ShutdownStack parts) throws IOException {
    CompletableFuture<Vertx> loading =
        CompletableFuture.supplyAsync(() -> create(1), Threads.SHARED);
    parts.started(() -> ShutdownStack.await(loading.join().close()));
    return loading::join;
  }

  /** Completes when each event loop of an instance has run a task. */
  static CompletableFuture<?> probe(Vertx vertx) {
    List<CompletableFuture<?>> tasks = new ArrayList<>();
    VertxInternals.eventLoops(vertx)
        .forEach(loop -> tasks.add(CompletableFuture.runAsync(() -> {}, loop)));
    return CompletableFuture.allOf(tasks.toArray(CompletableFuture[]::new));
  }

  /** Vert.x and Netty would first load SLF4J, which is there for dnsjava and JGit only. */
  static void useJdkLogging() {
    System.setProperty(
        "vertx.logger-delegate-factory-class-name", JULLogDelegateFactory.class.getName());
    InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
  }

  private static Vertx create(int loops) {
    // Use the resolver of the host with all of its rules, not that of Vert.x, which only reads
    // resolv.conf.
    System.setProperty("vertx.disableDnsResolver", "true");
    useJdkLogging();
    Vertx vertx =
        Vertx.vertx(
            new VertxOptions()
                .setEventLoopPoolSize(loops)
                .setWorkerPoolSize(WORKERS)
                .setInternalBlockingPoolSize(WORKERS)
                .setFileSystemOptions(
                    new FileSystemOptions()
                        .setFileCachingEnabled(false)
                        .setClassPathResolvingEnabled(false))
                // The check would wake an idle agent every second.
                .setBlockedThreadCheckIntervalUnit(TimeUnit.HOURS)
                .setBlockedThreadCheckInterval(1));
    VertxInternals.eventLoops(vertx).forEach(EventLoops::suppressIdleWakeups);
    VertxInternals.eventLoops(vertx)
        .forEach(loop -> loop.execute(EventLoops::logFailuresOfListeners));
    VertxInternals.acceptors(vertx).forEach(EventLoops::suppressIdleWakeups);
    return vertx;
  }

  /**
   * Vert.x drops an exception of a future's listener if the future has no context, unless the
   * thread has a handler. Such an exception is a bug, which must be visible.
   */
  private static void logFailuresOfListeners() {
    VertxInternals.onListenerFailure(
        failure -> LOG.log(System.Logger.Level.ERROR, "unhandled exception", failure));
  }

  /** Schedules a rare task: an event loop without any task wakes up every second. */
  private static void suppressIdleWakeups(EventExecutor loop) {
    var _ = loop.scheduleAtFixedRate(() -> {}, 1, 1, TimeUnit.DAYS);
  }
}
