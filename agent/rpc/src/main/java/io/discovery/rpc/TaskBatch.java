package io.discovery.rpc;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/**
 * Passes tasks to another thread, in order. An event loop passes its tasks on together, after it
 * has read all its connections: waking a thread costs more than a request does. Any thread.
 */
final class TaskBatch {
  private final Executor target;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  /**
   * @param target runs one task at a time
   */
  TaskBatch(Executor target) {
    this.target = target;
  }

  void add(Runnable task) {
    tasks.add(task);
    Context caller = Vertx.currentContext();
    if (caller != null && Context.isOnEventLoopThread()) {
      caller.runOnContext(_ -> pass());
    } else {
      pass();
    }
  }

  private void pass() {
    if (!tasks.isEmpty()) {
      target.execute(this::runAll);
    }
  }

  private void runAll() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
  }
}
